# The manual: its links, its coverage of the program's interfaces, its examples and the agenda schema.
if(SAWT_SANITIZE MATCHES thread)
  return()  # one request at a time, so there are no races to find
endif()

find_program(NODE node REQUIRED)
foreach(name browsers catalogues links coverage examples guides help question_types schema)
  add_test(NAME docs_${name} COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/${name}.test.mjs)
  set_tests_properties(docs_${name} PROPERTIES ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt> TIMEOUT 120)
endforeach()
set_tests_properties(docs_browsers PROPERTIES TIMEOUT 600)  # it parses four megabytes of scripts
