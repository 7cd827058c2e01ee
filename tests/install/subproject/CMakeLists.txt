cmake_minimum_required(VERSION 4.4)
project(fetches_sawt LANGUAGES CXX)

include(FetchContent)
FetchContent_Declare(sawt SOURCE_DIR ${SAWT_SOURCE})
FetchContent_MakeAvailable(sawt)
if(TARGET sawt OR TARGET unit_tests OR CMAKE_BUILD_TYPE)
  message(FATAL_ERROR "As a subproject, Sawt must add only its library and leave the build type alone")
endif()

add_executable(count_an_election ../consumer/main.cpp)
target_link_libraries(count_an_election PRIVATE sawt::sawt)
add_custom_target(run COMMAND count_an_election VERBATIM)
