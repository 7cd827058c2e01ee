# Workspaces, access links, watch links and the projects list, against the whole program.
find_program(NODE node REQUIRED)
foreach(name access assistant links programme reviews)
  add_test(NAME workspaces_${name} COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/${name}.test.mjs)
  set_tests_properties(workspaces_${name} PROPERTIES TIMEOUT 300 ENVIRONMENT "SAWT_PROGRAM=$<TARGET_FILE:sawt>")
endforeach()
