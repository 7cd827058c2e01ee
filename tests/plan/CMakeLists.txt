# The day that ends with a strategy, played over the wire against the whole program.
if(SAWT_SANITIZE MATCHES thread)
  return()  # what is tested here is what people are told, and that tier has its own tests for threads
endif()

find_program(NODE node REQUIRED)
foreach(name edited_content hostile_texts killed_tables logo shared_sheet word_file)
  add_test(NAME plan_${name} COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/${name}.test.mjs)
  set_tests_properties(plan_${name} PROPERTIES ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt> TIMEOUT 300)
endforeach()
