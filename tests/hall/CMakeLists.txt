# What the rooms of a server have in common, without sockets.
add_executable(hall_tests code_guard_test.cpp connection_check_test.cpp count_schedule_test.cpp router_test.cpp turns_test.cpp ../net/fake_pages.cpp)
target_link_libraries(hall_tests PRIVATE sawt_api sawt_catch sawt_options)
sawt_precompile(hall_tests REUSE_FROM sawt_test_headers)
add_test(NAME hall COMMAND hall_tests)
