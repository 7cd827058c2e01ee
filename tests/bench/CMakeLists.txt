# Writes the large workshops that `./dev bench growth` measures.
add_executable(generate_workshops generate_workshops.cpp)
target_link_libraries(generate_workshops PRIVATE sawt_core sawt_log sawt_options)
