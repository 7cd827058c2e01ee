cmake_minimum_required(VERSION 4.4)
project(count_an_election LANGUAGES CXX)

find_package(sawt 0.2 REQUIRED)

add_executable(count_an_election main.cpp)
target_link_libraries(count_an_election PRIVATE sawt::sawt)
add_custom_target(run COMMAND count_an_election VERBATIM)
