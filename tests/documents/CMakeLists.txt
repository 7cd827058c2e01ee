# The text of every document of the recorded meetings. See "Stored documents" in docs/testing.md.
add_test(NAME documents COMMAND ${NODE} --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/stored.test.mjs)
add_test(NAME verify_displayed
  COMMAND ${NODE} --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/verify_displayed.test.mjs)
add_test(NAME plan_editions COMMAND ${NODE} --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/editions.test.mjs)
set_tests_properties(documents plan_editions verify_displayed PROPERTIES TIMEOUT 900
  ENVIRONMENT "SAWT_PROGRAM=$<TARGET_FILE:sawt>;SAWT_FAULT_SHIM=$<TARGET_FILE:fault_shim>")
