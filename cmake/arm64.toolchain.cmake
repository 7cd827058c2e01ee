# Cross-compiles for ARM64 Linux with conda-forge's GCC, against the libraries of packaging/build_dependencies.
set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
cmake_path(SET sawt_compilers NORMALIZE ${CMAKE_CURRENT_LIST_DIR}/../build/conda/arm64/bin/aarch64-conda-linux-gnu)
set(CMAKE_C_COMPILER ${sawt_compilers}-gcc)
set(CMAKE_CXX_COMPILER ${sawt_compilers}-g++)

set(SAWT_TARGET linux-arm64)
include(${CMAKE_CURRENT_LIST_DIR}/cross_libraries.cmake)

# The C library there comes before the compiler's own. It is static only.
set(CMAKE_EXE_LINKER_FLAGS_INIT "-static -B${sawt_dependencies}/lib -L${sawt_dependencies}/lib")
