# Compiles through ccache, if it is installed and no other launcher is set.
find_program(CCACHE ccache)
if(CCACHE AND PROJECT_IS_TOP_LEVEL AND NOT DEFINED CMAKE_CXX_COMPILER_LAUNCHER)
  cmake_path(GET CMAKE_CURRENT_LIST_DIR PARENT_PATH checkout)
  # Depend mode spares a cache miss the extra preprocessor run. The sloppiness is what precompiled headers require.
  # With relative paths, checkouts in different folders share the cache.
  # Unless ccache knows that `c++` is GCC, it rejects a precompiled header whose source has another date, as in any new checkout.
  set(compiler_type auto)
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    set(compiler_type gcc)
  endif()
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_DEPEND=1 CCACHE_BASEDIR=${checkout} CCACHE_NOHASHDIR=1
    CCACHE_COMPILERTYPE=${compiler_type} CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime ${CCACHE})
endif()
