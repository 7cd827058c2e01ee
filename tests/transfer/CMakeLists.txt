# Workshop files through the real program, with SQLite and PostgreSQL.
find_program(NODE node REQUIRED)
add_test(NAME transfer COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/round_trip.test.mjs
  ${CMAKE_CURRENT_SOURCE_DIR}/refusals.test.mjs ${CMAKE_CURRENT_SOURCE_DIR}/keys.test.mjs ${CMAKE_CURRENT_SOURCE_DIR}/round_keys.test.mjs)
add_test(NAME nodes_transfer COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/nodes.test.mjs)
set_tests_properties(transfer nodes_transfer PROPERTIES TIMEOUT 600
  ENVIRONMENT "SAWT_PROGRAM=$<TARGET_FILE:sawt>;SAWT_SANITIZE=${SAWT_SANITIZE};SAWT_ALL_SANITIZER_CHECKS=${SAWT_ALL_SANITIZER_CHECKS}")
