# Online access and the public server. The second test has real OpenSSH, Caddy and Pebble in namespaces of its own, which
# takes root.
find_program(NODE node REQUIRED)
add_test(NAME online COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/port.test.mjs
  ${CMAKE_CURRENT_SOURCE_DIR}/program.test.mjs)
add_test(NAME online_tunnel COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/in_namespaces.mjs
  ${CMAKE_CURRENT_SOURCE_DIR}/tunnel.test.mjs)
set_tests_properties(online online_tunnel PROPERTIES TIMEOUT 600 ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt>)
