# The ballot formats of other programs: reading them, and exporting rounds in them.
add_executable(formats_tests case_file_test.cpp readers_test.cpp round_file_test.cpp)
target_link_libraries(formats_tests PRIVATE sawt_formats sawt_random_ballots sawt_catch sawt_options)
target_compile_definitions(formats_tests PRIVATE SAWT_SAMPLES="${CMAKE_CURRENT_SOURCE_DIR}/samples")
sawt_precompile(formats_tests REUSE_FROM sawt_test_headers)
add_test(NAME formats COMMAND formats_tests)

find_program(NODE node REQUIRED)
add_test(NAME formats_commands COMMAND ${NODE} --test ${CMAKE_CURRENT_SOURCE_DIR}/commands.test.mjs)
add_test(NAME formats_third_party COMMAND ${NODE} --test ${CMAKE_CURRENT_SOURCE_DIR}/published.test.mjs)
set_tests_properties(formats_commands PROPERTIES ENVIRONMENT "SAWT_PROGRAM=$<TARGET_FILE:sawt>;SAWT_SANITIZE=${SAWT_SANITIZE}")
set_tests_properties(formats_third_party PROPERTIES ENVIRONMENT "SAWT_PROGRAM=$<TARGET_FILE:sawt>;SAWT_TEST_NEEDS=SAWT_BALLOT_FILES")
