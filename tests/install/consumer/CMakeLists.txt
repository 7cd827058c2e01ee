cmake_minimum_required(VERSION 3.25)
project(count_an_election LANGUAGES CXX)

find_package(sawt 0.2 REQUIRED)

add_executable(count_an_election main.cpp)
target_link_libraries(count_an_election PRIVATE sawt::sawt)
add_custom_target(run COMMAND count_an_election VERBATIM)

# A program written for release 0.1.0 must still find the library, build and give the same results.
find_package(sawt 0.1 REQUIRED)
add_executable(release_0_1 release_0_1.cpp)
target_link_libraries(release_0_1 PRIVATE sawt::sawt)
add_custom_command(TARGET run POST_BUILD COMMAND release_0_1 VERBATIM)
add_dependencies(run release_0_1)
