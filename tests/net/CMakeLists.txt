# The server's sockets against a client that speaks bytes: what must be answered, refused, closed and survived.
add_executable(net_tests
  bulletin_test.cpp
  fake_pages.cpp
  fan_out_test.cpp
  head_test.cpp
  http_test.cpp
  inline_executor_test.cpp
  limits_test.cpp
  load_control_test.cpp
  network_test.cpp
  own_host_test.cpp
  raw_client.cpp
  running_server.cpp
  static_site_test.cpp
  tls_client.cpp
  tls_test.cpp
  typed_address_test.cpp
  url_test.cpp
  websocket_frame_test.cpp
  websocket_test.cpp)
target_link_libraries(net_tests PRIVATE sawt_net sawt_catch sawt_options)
sawt_precompile(net_tests REUSE_FROM sawt_test_headers)
add_test(NAME net COMMAND net_tests)

# An endpoint for conformance suites, outside ones too: build/release/tests/net/sawt-echo --listen 127.0.0.1:9001
add_executable(sawt-echo echo.cpp fake_pages.cpp)
target_link_libraries(sawt-echo PRIVATE sawt_net sawt_options)

add_executable(conformance_tests conformance_cases.cpp conformance_test.cpp raw_client.cpp)
target_link_libraries(conformance_tests PRIVATE sawt_catch sawt_options)
add_test(NAME conformance COMMAND conformance_tests)
set_tests_properties(conformance PROPERTIES ENVIRONMENT SAWT_ECHO=$<TARGET_FILE:sawt-echo>)
add_dependencies(conformance_tests sawt-echo)
