# Floor 4: sockets. Asio and Beast are compiled once, here; whoever uses Asio links sawt_asio, so that all agree on that.
add_library(sawt_asio STATIC asio.cpp)
target_compile_definitions(sawt_asio PUBLIC BOOST_ASIO_SEPARATE_COMPILATION BOOST_ASIO_NO_DEPRECATED BOOST_BEAST_SEPARATE_COMPILATION)
target_link_libraries(sawt_asio PUBLIC Boost::headers OpenSSL::SSL OpenSSL::Crypto Threads::Threads)

add_library(sawt_net STATIC
  body_file.cpp
  bulletin.cpp
  core.cpp
  fan_out.cpp
  http_error.cpp
  http_head.cpp
  http_server.cpp
  http_session.cpp
  internet_check.cpp
  listener.cpp
  network.cpp
  send_burst.cpp
  socket_loop.cpp
  socket_options.cpp
  static_site.cpp
  tls.cpp
  typed_address.cpp
  url.cpp
  websocket.cpp
  websocket_protocol.cpp
  wire.cpp
  client_address.cpp
  ${SAWT_WORDS}/transport.cpp)
add_dependencies(sawt_net sawt_words)
target_include_directories(sawt_net PUBLIC ${PROJECT_SOURCE_DIR})
set(Boost_USE_STATIC_LIBS ON)
find_package(Boost 1.81 REQUIRED CONFIG COMPONENTS url)
pkg_check_modules(URING REQUIRED IMPORTED_TARGET liburing)
target_link_libraries(sawt_net PUBLIC sawt_asio sawt::sawt PRIVATE sawt_options Boost::url PkgConfig::URING)
# It needs the kernel's own tcp_info, which does not stand beside the C library's.
set_source_files_properties(socket_options.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
