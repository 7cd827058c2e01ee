# Test programs for Windows. tests/windows.sh builds them and runs them under Wine.
add_compile_options(-O0)

find_path(CATCH2_FOLDER catch2/catch.hpp PATHS /usr/include NO_CMAKE_FIND_ROOT_PATH REQUIRED)
file(CREATE_LINK ${CATCH2_FOLDER}/catch2 ${CMAKE_CURRENT_BINARY_DIR}/catch2 SYMBOLIC)

set(net ${PROJECT_SOURCE_DIR}/tests/net)
file(GLOB net_cases CONFIGURE_DEPENDS ${net}/*_test.cpp)
list(REMOVE_ITEM net_cases ${net}/conformance_test.cpp)  # runs on Linux, against sawt-echo.exe
set(platform_cases platform_test.cpp exclusive_use_test.cpp sleep_inhibitor_test.cpp)
add_executable(windows_tests ../catch_main.cpp ${platform_cases}
  ${net_cases} ${net}/fake_pages.cpp ${net}/raw_client.cpp ${net}/running_server.cpp ${net}/tls_client.cpp)
set_source_files_properties(../catch_main.cpp ${platform_cases} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_include_directories(windows_tests SYSTEM PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(windows_tests PRIVATE sawt_net)

add_executable(sawt-echo ${net}/echo.cpp ${net}/fake_pages.cpp)
target_link_libraries(sawt-echo PRIVATE sawt_net)

add_executable(process_probe process_probe.cpp)
target_link_libraries(process_probe PRIVATE sawt_platform)

foreach(program windows_tests process_probe)
  sawt_add_windows_resources(${program})
endforeach()
