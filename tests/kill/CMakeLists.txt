# kill -9 against the log. A dozen rounds in the suite; `kill_test 10000 1 3600` is a long run: rounds, seed, most seconds.
add_executable(kill_test kill_test.cpp)
target_link_libraries(kill_test PRIVATE sawt_log sawt_options)
add_test(NAME kill COMMAND kill_test 12 {seed})

# The same against the whole program, with a room that votes; `./dev kill` is the long run.
find_program(NODE node REQUIRED)
add_test(NAME kill_program COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/kill_run.mjs {20/100} {seed})
set_tests_properties(kill_program PROPERTIES ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt> TIMEOUT 600)

# Copies of the data folder that are taken while the room votes, each restored.
add_test(NAME backup COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/backup_run.mjs {2/5} {seed})
set_tests_properties(backup PROPERTIES ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt> TIMEOUT 600)

# And while a secret vote is closed, whose ballots are opened then.
add_test(NAME kill_secret_close COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/secret_close.test.mjs)
set_tests_properties(kill_secret_close PROPERTIES ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt> TIMEOUT 300)
