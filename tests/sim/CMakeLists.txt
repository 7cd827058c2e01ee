if(SAWT_SANITIZE MATCHES thread)
  return()  # the simulations run on one thread
endif()

# Several real rooms on one log, with a clock of their own. `sim 1000000` is the long run; `sim 1 SEED` plays one again.
add_executable(sim sim.cpp)
target_link_libraries(sim PRIVATE sawt_room sawt_log sawt_options)
add_test(NAME sim COMMAND sim {400/10000} {seed})
# Without a trace of each allocation it takes a quarter less; a seed that is played again has them.
set_tests_properties(sim PROPERTIES ENVIRONMENT ASAN_OPTIONS=malloc_context_size=0:quarantine_size_mb=4)

# The same nodes with voting cards and audience questions.
add_executable(cards_sim cards_sim.cpp)
target_link_libraries(cards_sim PRIVATE sawt_room sawt_log sawt_options)
add_test(NAME cards_sim COMMAND cards_sim {100/2000} {seed})
set_tests_properties(cards_sim PROPERTIES ENVIRONMENT ASAN_OPTIONS=malloc_context_size=0:quarantine_size_mb=4)

# Whole workshops. Their logs, and those of the two simulations above, are recounted in JavaScript.
add_executable(workshop_sim workshop_sim.cpp)
target_link_libraries(workshop_sim PRIVATE sawt_room sawt_log sawt_options)
find_program(NODE node REQUIRED)
add_test(NAME sim_recount COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/recount.test.mjs)
set_tests_properties(sim_recount PROPERTIES ENVIRONMENT
  "SAWT_SIMULATIONS=$<TARGET_FILE_DIR:workshop_sim>;ASAN_OPTIONS=malloc_context_size=0:quarantine_size_mb=4")
