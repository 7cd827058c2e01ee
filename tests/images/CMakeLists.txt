# Images through the real program: routes, durability and exports.
find_program(NODE node REQUIRED)
set(images_environment "SAWT_PROGRAM=$<TARGET_FILE:sawt>")
add_test(NAME images COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/storage.test.mjs
  ${CMAKE_CURRENT_SOURCE_DIR}/exports.test.mjs ${CMAKE_CURRENT_SOURCE_DIR}/roster.test.mjs
  ${CMAKE_CURRENT_SOURCE_DIR}/png.test.mjs)
set_tests_properties(images PROPERTIES TIMEOUT 600
  ENVIRONMENT "${images_environment};SAWT_FAULT_SHIM=$<TARGET_FILE:fault_shim>")
add_test(NAME nodes_images COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/nodes.test.mjs)
set_tests_properties(nodes_images PROPERTIES TIMEOUT 600 ENVIRONMENT "${images_environment}")
