# The log's tests: one contract for every log, then what the one on disk promises about folders, damage and failing disks.
find_package(SQLite3 REQUIRED)

add_executable(open_log open_log.cpp)
target_link_libraries(open_log PRIVATE sawt_log sawt_options)

add_executable(log_tests backup_test.cpp log_contract_test.cpp log_writer_test.cpp sqlite_log_test.cpp sqlite_blobs_test.cpp sqlite_damage_test.cpp sqlite_faults_test.cpp faulty_disk.cpp)
target_link_libraries(log_tests PRIVATE sawt_log SQLite3::SQLite3 sawt_catch sawt_options)
target_compile_definitions(log_tests PRIVATE SAWT_OPEN_LOG="$<TARGET_FILE:open_log>")
add_dependencies(log_tests open_log)
sawt_precompile(log_tests REUSE_FROM sawt_test_headers)
add_test(NAME log COMMAND log_tests)
