# HTTP and WebSocket. Asio and Beast are compiled once, here; whoever uses Asio links sawt_asio, so that all agree on that.
add_library(sawt_asio STATIC asio.cpp)
target_compile_definitions(sawt_asio PUBLIC BOOST_ASIO_SEPARATE_COMPILATION BOOST_ASIO_NO_DEPRECATED BOOST_BEAST_SEPARATE_COMPILATION)
target_link_libraries(sawt_asio PUBLIC Boost::headers OpenSSL::SSL OpenSSL::Crypto Threads::Threads)

file(GLOB sources CONFIGURE_DEPENDS *.cpp)
list(REMOVE_ITEM sources ${CMAKE_CURRENT_SOURCE_DIR}/asio.cpp)
add_library(sawt_net STATIC ${sources} ${SAWT_WORDS}/transport.cpp)
add_dependencies(sawt_net sawt_words)
option(Boost_USE_STATIC_LIBS "Link Boost.URL statically" ON)
find_package(Boost 1.81 REQUIRED CONFIG COMPONENTS url)
target_link_libraries(sawt_net PUBLIC sawt_asio sawt_platform sawt::sawt PRIVATE sawt_options Boost::url fmt::fmt)
