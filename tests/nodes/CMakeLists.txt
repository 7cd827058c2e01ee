# Three PostgreSQL servers and three nodes, in a scratch folder. `./dev nodes` is the long run.
find_program(NODE node REQUIRED)
add_test(NAME nodes_hall COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/hall.test.mjs)
add_test(NAME nodes_operator COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/operator.test.mjs)
add_test(NAME nodes_audience COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/audience.test.mjs)
add_test(NAME nodes_piles COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/piles.test.mjs)
add_test(NAME nodes_growth COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/growth.test.mjs)
add_test(NAME nodes_faults COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/fault_run.mjs)
set_tests_properties(nodes_hall nodes_operator nodes_audience nodes_piles nodes_growth nodes_faults PROPERTIES TIMEOUT 600
  ENVIRONMENT "SAWT_PROGRAM=$<TARGET_FILE:sawt>;SAWT_CONTRACT=$<TARGET_FILE:log_tests>")
