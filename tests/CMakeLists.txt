if(SAWT_SANITIZE)
  add_compile_options(-O0)  # a test's own code is compiled more often than it runs
endif()

# Every test program links sawt_catch, which compiles Catch2's main once and serves versions 2 and 3.
find_package(Catch2 REQUIRED)
add_library(sawt_catch STATIC catch_main.cpp)
target_include_directories(sawt_catch PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(sawt_catch PUBLIC Catch2::Catch2)

# The headers of nearly every test, parsed once.
add_library(sawt_test_headers OBJECT headers.cpp)
target_link_libraries(sawt_test_headers PRIVATE sawt::sawt sawt_catch sawt_options)
sawt_precompile(sawt_test_headers PRIVATE ${CMAKE_CURRENT_SOURCE_DIR}/catch.hpp <nlohmann/json.hpp> <boost/multiprecision/cpp_int.hpp>)

foreach(folder unit counting install core log fuzz kill faults room sim nodes net hall cli lifecycle plain plan docs vectors bench load)
  add_subdirectory(${folder})
endforeach()
