# Who may ask, who may see what, and the words on the wire.
add_executable(core_tests decide_test.cpp export_test.cpp extreme_numbers_test.cpp frames_test.cpp identity_test.cpp message_test.cpp minutes_test.cpp plan_test.cpp report_test.cpp sealing_test.cpp shown_key_test.cpp shown_result_test.cpp strategy_test.cpp tally_bounds_test.cpp threads_test.cpp verdict_test.cpp views_test.cpp)
# They use the names of server/export as their own.
set_source_files_properties(extreme_numbers_test.cpp minutes_test.cpp report_test.cpp strategy_test.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_link_libraries(core_tests PRIVATE sawt_auth sawt_core sawt_export sawt_random_ballots sawt_catch sawt_options)
target_compile_definitions(core_tests PRIVATE SAWT_SAMPLE="${PROJECT_SOURCE_DIR}/server/agendas/hebron-sample.json" SAWT_AGENDAS="${PROJECT_SOURCE_DIR}/tests/counting/agendas")
sawt_precompile(core_tests REUSE_FROM sawt_test_headers)
add_test(NAME core COMMAND core_tests)
