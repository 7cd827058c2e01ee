# Many phones for a server on this machine, and the practical limit that its fan-out is held against. Of the server's code, the phones use only the channel.
find_package(nlohmann_json 3.11 REQUIRED)

add_executable(sawt-load load.cpp address.cpp arrivals.cpp crowd.cpp crowd_hearing.cpp crowd_links.cpp crowd_votes.cpp desk.cpp dialects.cpp ledger.cpp
  log_check.cpp options.cpp peer_dialects.cpp relay_dialect.cpp results.cpp sawt_dialect.cpp server_usage.cpp talk.cpp
  ${PROJECT_SOURCE_DIR}/server/auth/channel.cpp)
target_link_libraries(sawt-load PRIVATE PkgConfig::SODIUM)
add_executable(raw-server raw_server.cpp accept_key.cpp)
add_executable(beast-server EXCLUDE_FROM_ALL beast_server.cpp)
target_link_libraries(beast-server PRIVATE sawt_asio)
foreach(program sawt-load raw-server beast-server)
  target_include_directories(${program} PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(${program} PRIVATE nlohmann_json::nlohmann_json Threads::Threads sawt_options)
  set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
endforeach()

# Some hundred phones against the program as people run it. Figures are for the machine that they are taken on, so the suite asks for none.
find_program(NODE node REQUIRED)
add_test(NAME load COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/load_test.mjs)
add_test(NAME bench_goals COMMAND ${NODE} --test ${CMAKE_CURRENT_SOURCE_DIR}/compare/tables.test.mjs
  ${CMAKE_CURRENT_SOURCE_DIR}/compare/comparison.test.mjs)
set_tests_properties(load PROPERTIES TIMEOUT 600
  ENVIRONMENT "SAWT_PROGRAM=$<TARGET_FILE:sawt>;SAWT_LOAD=$<TARGET_FILE:sawt-load>;RAW_SERVER=$<TARGET_FILE:raw-server>;SAWT_SANITIZE=${SAWT_SANITIZE}")
add_test(NAME overload COMMAND ${NODE} --test ${CMAKE_CURRENT_SOURCE_DIR}/overload.test.mjs)
set_tests_properties(overload PROPERTIES TIMEOUT 600 ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt>)
add_test(NAME live_tallies COMMAND ${NODE} --test ${CMAKE_CURRENT_SOURCE_DIR}/live_tallies.test.mjs)
set_tests_properties(live_tallies PROPERTIES TIMEOUT 120 ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt>)
