# What outsiders can use, an outsider uses: installs the library into a scratch folder, and builds and runs a project that finds it there.
add_test(NAME install COMMAND ${CMAKE_COMMAND}
  -D sawt_build=${CMAKE_BINARY_DIR}
  -D scratch=${CMAKE_CURRENT_BINARY_DIR}/scratch
  -D consumer=${CMAKE_CURRENT_SOURCE_DIR}/consumer
  -D generator=${CMAKE_GENERATOR}
  -D compiler=${CMAKE_CXX_COMPILER}
  -D config=$<CONFIG>
  -D sanitize=${SAWT_SANITIZE}
  -P ${CMAKE_CURRENT_SOURCE_DIR}/use_installed.cmake)

# This build takes minutes and uses none of our flags, so a full run does it only once.
set(build_subproject {0/1})
if(SAWT_SANITIZE)
  set(build_subproject 0)
endif()
add_test(NAME plain_cmake COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/plain_cmake.sh ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR}/plain ${build_subproject})
set_tests_properties(plain_cmake PROPERTIES TIMEOUT 1200 ENVIRONMENT "CMAKE_GENERATOR=${CMAKE_GENERATOR}")

add_test(NAME build_memory COMMAND ${CMAKE_COMMAND} -D root=${CMAKE_CURRENT_BINARY_DIR}/root -P ${CMAKE_CURRENT_SOURCE_DIR}/build_memory.cmake)

# Each public header compiles alone. It takes over a minute and runs no code, so the sanitizer builds leave it out.
if(SAWT_SANITIZE)
  return()
endif()
file(GLOB_RECURSE public_headers CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/include/sawt/*.hpp)
get_target_property(boost_headers Boost::headers INTERFACE_INCLUDE_DIRECTORIES)
get_target_property(json_headers nlohmann_json::nlohmann_json INTERFACE_INCLUDE_DIRECTORIES)
set(include_flags ${PROJECT_SOURCE_DIR}/include ${boost_headers} ${json_headers})
list(TRANSFORM include_flags PREPEND -I)
add_test(NAME headers COMMAND ${CMAKE_CXX_COMPILER} -std=c++23 -fsyntax-only -w ${include_flags} -x c++ ${public_headers})
