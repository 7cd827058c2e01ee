# Cross-compiles for ARM64 Linux with Debian's compiler, against the libraries of packaging/build_dependencies.
set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
set(CMAKE_C_COMPILER aarch64-linux-gnu-gcc)
set(CMAKE_CXX_COMPILER aarch64-linux-gnu-g++)

set(SAWT_TARGET linux-arm64)
include(${CMAKE_CURRENT_LIST_DIR}/cross_libraries.cmake)

# The C library there comes before the compiler's own. It is static only.
set(CMAKE_EXE_LINKER_FLAGS_INIT "-static -B${sawt_dependencies}/lib -L${sawt_dependencies}/lib")
