# The top layer: the one program.
find_package(CLI11 REQUIRED)
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
add_executable(sawt ${sources})
target_compile_definitions(sawt PRIVATE SAWT_VERSION="${PROJECT_VERSION}")
target_link_libraries(sawt PRIVATE sawt_api sawt_pages sawt_options CLI11::CLI11 spdlog::spdlog PkgConfig::SODIUM)
set_target_properties(sawt PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
install(TARGETS sawt)
if(WIN32)
  sawt_add_windows_resources(sawt)
endif()

# Ballots are made on one thread and freed on another, by the thousand: that is what this allocator is quick at. Sanitizers bring their own.
if(SAWT_MIMALLOC AND NOT SAWT_SANITIZE)
  find_library(MIMALLOC mimalloc REQUIRED)
  target_link_libraries(sawt PRIVATE ${MIMALLOC})
endif()
