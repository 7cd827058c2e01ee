# The live workshop, one writer. Pure: sockets, log and clock come in through room_port.
sawt_layer(room)
target_link_libraries(sawt_room PUBLIC sawt_core sawt_log)
