# Cross-compiles for 64-bit Windows with conda-forge's GCC, against the libraries of packaging/build_dependencies.
set(CMAKE_SYSTEM_NAME Windows)
set(CMAKE_SYSTEM_PROCESSOR x86_64)
cmake_path(SET sawt_compilers NORMALIZE ${CMAKE_CURRENT_LIST_DIR}/../build/conda/windows/bin/x86_64-w64-mingw32)
set(CMAKE_C_COMPILER ${sawt_compilers}-gcc)
set(CMAKE_CXX_COMPILER ${sawt_compilers}-g++)
set(CMAKE_RC_COMPILER ${sawt_compilers}-windres)

set(SAWT_TARGET windows)
include(${CMAKE_CURRENT_LIST_DIR}/cross_libraries.cmake)

# GNU ld and ar take minutes on objects with this many sections. The compiler ignores -fuse-ld=lld, but finds `ld` by -B.
set(CMAKE_AR /usr/bin/llvm-ar CACHE FILEPATH "")
set(CMAKE_RANLIB /usr/bin/llvm-ranlib CACHE FILEPATH "")
file(MAKE_DIRECTORY ${sawt_dependencies}/bin)
file(CREATE_LINK /usr/bin/ld.lld ${sawt_dependencies}/bin/ld SYMBOLIC)
set(CMAKE_EXE_LINKER_FLAGS_INIT "-B${sawt_dependencies}/bin -fno-use-linker-plugin")
