# Measurements: programs that print figures. They are built with the tests and run by hand.
add_executable(bench_replay replay.cpp)
target_link_libraries(bench_replay PRIVATE sawt_log sawt_options)

add_executable(bench_audit audit.cpp)
target_link_libraries(bench_audit PRIVATE sawt::sawt sawt_options)

add_executable(bench_counting counting.cpp live_bytes.cpp)
target_link_libraries(bench_counting PRIVATE sawt::sawt sawt_random_ballots sawt_options)

add_executable(bench_equal_shares equal_shares.cpp)
target_link_libraries(bench_equal_shares PRIVATE sawt::sawt sawt_options)

add_executable(bench_ballots ballots.cpp live_bytes.cpp)
target_link_libraries(bench_ballots PRIVATE sawt_room sawt_log sawt_options)

add_executable(generate_workshops generate_workshops.cpp)
target_link_libraries(generate_workshops PRIVATE sawt_core sawt_log sawt_options)
