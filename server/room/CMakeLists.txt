# Floor 3: the live workshop, one writer. Pure: sockets, log and clock come in through room_port.
add_library(sawt_room STATIC arrivals.cpp counts.cpp room.cpp room_acts.cpp room_door.cpp room_log.cpp other_nodes.cpp room_members.cpp room_places.cpp room_polls.cpp room_projects.cpp room_receipts.cpp room_sealed.cpp welcomes.cpp)
target_link_libraries(sawt_room PUBLIC sawt_core sawt_log PRIVATE sawt_options)
sawt_precompile(sawt_room REUSE_FROM sawt_record)
