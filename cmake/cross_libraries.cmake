# For toolchain files: looks for libraries only in build/dependencies/SAWT_TARGET, never among this machine's own.
cmake_path(SET sawt_dependencies NORMALIZE ${CMAKE_CURRENT_LIST_DIR}/../build/dependencies/${SAWT_TARGET})
set(CMAKE_FIND_ROOT_PATH ${sawt_dependencies})
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)
set(ENV{PKG_CONFIG_LIBDIR} ${sawt_dependencies}/lib/pkgconfig)
