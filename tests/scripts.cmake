# One test for each file of the JavaScript unit tests and of the browser tests.
find_program(NODE node REQUIRED)

# Adds the test KIND_NAME for the file NAME.test.js or NAME.test.mjs. Its labels include KIND and its own name.
function(add_node_test kind file)
  cmake_path(GET file STEM name)
  set(name ${kind}_${name})
  add_test(NAME ${name} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} COMMAND ${NODE} --test-reporter=spec ${file})
  set_property(TEST ${name} APPEND PROPERTY LABELS ${kind} ${name})
  set_tests_properties(${name} PROPERTIES TIMEOUT 2700 ENVIRONMENT "SAWT_PROGRAM=$<TARGET_FILE:sawt>;FORCE_COLOR=0")
endfunction()

# These need no program.
file(GLOB scripts CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/web/test/unit/*.test.js lint/*.test.mjs changed/*.test.mjs
  counting/recount/rules.test.mjs counting/recount/vocabulary.test.mjs)
foreach(file IN LISTS scripts)
  add_node_test(script ${file})
endforeach()

file(GLOB browser_tests CONFIGURE_DEPENDS browser/*.test.mjs)
foreach(file IN LISTS browser_tests)
  add_node_test(browser ${file})
endforeach()
set_tests_properties(browser_whole_workshop PROPERTIES TIMEOUT 21600)  # every seed, in `./dev test full`
