# Download, duplicate, rehearse, archive and delete workshops, through the real program.
find_program(NODE node REQUIRED)
add_test(NAME lifecycle COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/agenda.test.mjs
  ${CMAKE_CURRENT_SOURCE_DIR}/archive.test.mjs ${CMAKE_CURRENT_SOURCE_DIR}/dormant.test.mjs
  ${CMAKE_CURRENT_SOURCE_DIR}/questions.test.mjs ${CMAKE_CURRENT_SOURCE_DIR}/copies.test.mjs ${CMAKE_CURRENT_SOURCE_DIR}/word_cloud.test.mjs
  ${CMAKE_CURRENT_SOURCE_DIR}/chart.test.mjs ${CMAKE_CURRENT_SOURCE_DIR}/reset.test.mjs ${CMAKE_CURRENT_SOURCE_DIR}/outdated.test.mjs
  ${CMAKE_CURRENT_SOURCE_DIR}/purpose.test.mjs ${CMAKE_CURRENT_SOURCE_DIR}/refusal_causes.test.mjs)
add_test(NAME newer_log COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/newer_log.test.mjs)
set_tests_properties(lifecycle newer_log PROPERTIES TIMEOUT 600 ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt>)
