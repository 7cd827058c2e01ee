# Cross-compiles for macOS on Apple silicon with zig, against the libraries of packaging/build_dependencies.
set(CMAKE_SYSTEM_NAME Darwin)
set(CMAKE_SYSTEM_VERSION 22.4)  # macOS 13.3
set(CMAKE_SYSTEM_PROCESSOR arm64)
cmake_path(SET sawt_compilers NORMALIZE ${CMAKE_CURRENT_LIST_DIR}/../packaging/macos)
set(CMAKE_C_COMPILER ${sawt_compilers}/cc)
set(CMAKE_CXX_COMPILER ${sawt_compilers}/c++)
set(CMAKE_ASM_COMPILER ${sawt_compilers}/cc)
set(CMAKE_AR /usr/bin/llvm-ar CACHE FILEPATH "")
set(CMAKE_RANLIB /usr/bin/llvm-ranlib CACHE FILEPATH "")
set(CMAKE_INSTALL_NAME_TOOL /usr/bin/false CACHE FILEPATH "CMake asks for it, but only shared libraries need it")

set(SAWT_TARGET macos)
include(${CMAKE_CURRENT_LIST_DIR}/cross_libraries.cmake)
