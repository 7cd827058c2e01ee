# The plain form of the whole program, filled in without a browser.
if(SAWT_SANITIZE MATCHES thread)
  return()  # one request at a time: nothing for that tier to find
endif()

find_program(NODE node REQUIRED)
add_test(NAME plain_forms COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/forms.test.mjs)
set_tests_properties(plain_forms PROPERTIES ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt> TIMEOUT 300)
add_test(NAME plain_audience COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/audience.test.mjs)
set_tests_properties(plain_audience PROPERTIES ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt> TIMEOUT 120)
add_test(NAME plain_survey COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/survey.test.mjs)
set_tests_properties(plain_survey PROPERTIES ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt> TIMEOUT 120)
