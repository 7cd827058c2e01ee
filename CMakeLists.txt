cmake_minimum_required(VERSION 4.4)
project(sawt VERSION 0.10.0 DESCRIPTION "From a room full of people to an agreed, provable strategy" LANGUAGES CXX ASM)

# The files for Windows, ARM64 and macOS come from conda-forge's GCC 15 and zig, so the sources use only the part of C++23 that those have.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16 AND NOT CMAKE_CROSSCOMPILING)
  message(FATAL_ERROR "Building Sawt needs GCC 16 or newer, and this is ${CMAKE_CXX_COMPILER_VERSION}. See docs/install.md.")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # there are none, and a scanned source cannot be compiled in a batch
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

get_property(is_multi_config GLOBAL PROPERTY GENERATOR_IS_MULTI_CONFIG)
if(PROJECT_IS_TOP_LEVEL AND NOT is_multi_config AND NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Debug, Release, RelWithDebInfo or MinSizeRel" FORCE)
endif()

option(SAWT_SERVER "Build the server (off: only the record library)" ${PROJECT_IS_TOP_LEVEL})
include(CMakeDependentOption)
if(PROJECT_IS_TOP_LEVEL)
  option(BUILD_TESTING "Build the tests" ON)
elseif(NOT DEFINED BUILD_TESTING)
  set(BUILD_TESTING ON)  # SAWT_TESTS alone decides
endif()
cmake_dependent_option(SAWT_TESTS "Build the tests, which need the server" ${PROJECT_IS_TOP_LEVEL} "SAWT_SERVER;BUILD_TESTING" OFF)
option(SAWT_POSTGRES "Support a log in PostgreSQL (needs libpq)" ON)
option(SAWT_MIMALLOC "Use the mimalloc allocator" ON)
cmake_dependent_option(SAWT_IO_URING "Broadcast through io_uring where the kernel allows it (needs liburing)" ON LINUX OFF)
option(SAWT_STATIC "Link everything into one file; see the presets static, arm64, macos and windows" OFF)
option(SAWT_FUZZ "Build the fuzz targets, and nothing else that is tested (needs clang)" OFF)
option(SAWT_PRECOMPILE "Parse the large headers once (off: every file must find its own includes)" ON)
option(SAWT_BATCH "Compile sources in batches, which is faster from nothing (off: one by one, best while working on them)" ON)
cmake_dependent_option(SAWT_BATCH_LAYERS "Let small layers share a batch: a faster first build, and slower rebuilds" OFF "SAWT_BATCH;SAWT_SERVER" OFF)
option(SAWT_ALL_SANITIZER_CHECKS "Keep the costly checks of the sanitizers" OFF)
set(SAWT_BATCH_SIZE 100 CACHE STRING "The most sources in one batch; see cmake/batches.cmake")
set(SAWT_SANITIZE "" CACHE STRING "Sanitizers for our code, as for -fsanitize=")

include(cmake/ccache.cmake)

include(cmake/jobs.cmake)
if(SAWT_SANITIZE)
  sawt_limit_jobs(3000)
else()
  sawt_limit_jobs(2000)
endif()

# GCC compiles a tenth faster if it collects no garbage below 1 GB. That needs memory to spare.
cmake_host_system_information(RESULT cores QUERY NUMBER_OF_LOGICAL_CORES)
math(EXPR default_jobs "${cores} + 2")
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND SAWT_JOBS_MAX GREATER default_jobs)
  add_compile_options(--param=ggc-min-heapsize=1048576)
endif()

# Warnings and sanitizers for our own targets.
add_library(sawt_options INTERFACE)
target_compile_options(sawt_options INTERFACE -Wall -Wextra -Wpedantic -Wconversion -Wno-sign-conversion -Wshadow -Wnon-virtual-dtor)
if(SAWT_BATCH)
  set(CMAKE_UNITY_BUILD ON)
  # In a batch, what is a file's own stands beside what is another's, and these warnings take that for a fault.
  target_compile_options(sawt_options INTERFACE -Wno-shadow "$<$<CXX_COMPILER_ID:GNU>:-Wshadow=local;-Wno-subobject-linkage>")
endif()
if(SAWT_WARNINGS_ARE_ERRORS)
  target_compile_options(sawt_options INTERFACE -Werror)
endif()
if(SAWT_SANITIZE)
  add_compile_options(-fsanitize=${SAWT_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  if(SAWT_SANITIZE MATCHES undefined AND NOT SAWT_ALL_SANITIZER_CHECKS)
    # Keeping stack frames after their functions return slows the server by a third.
    add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=asan-use-after-return=0>)
    # Checks at every dereference double the time to compile. A null pointer still ends in a report of the address sanitizer; a wrong
    # alignment, type or object size is not looked for, and a pointer that overflows is reported only when it is used.
    add_compile_options(-fno-sanitize=null,alignment,vptr,object-size,pointer-overflow,nonnull-attribute,returns-nonnull-attribute)
  endif()
  add_link_options(-fsanitize=${SAWT_SANITIZE})
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    add_compile_options(-Wno-maybe-uninitialized)  # the checks that sanitizers weave in mislead gcc's flow analysis
    # The same checks as calls instead of inline code compile faster.
    add_compile_options(--param=asan-instrumentation-with-call-threshold=0)
    # As a shared library beside the address sanitizer, UBSan ignores log_path, which tests/run_test.sh relies on.
    add_link_options(-static-libasan -static-libubsan)
  endif()
  if(SAWT_SANITIZE MATCHES thread AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    add_compile_options(-Wno-tsan)  # GCC warns on atomic_thread_fence inside Asio, which is sound
  endif()
endif()

# The large headers of nearly every file of a target, parsed once: for it, or for the target whose parsed ones it shares.
function(sawt_precompile target)
  if(SAWT_PRECOMPILE)
    target_precompile_headers(${target} ${ARGN})
  endif()
endfunction()

if(WIN32)
  include(cmake/windows.cmake)
endif()
if(SAWT_STATIC)
  include(cmake/single_file.cmake)
endif()
include(cmake/node.cmake)
find_package(Threads REQUIRED)
find_package(OpenSSL 3.0 REQUIRED)
find_package(Boost 1.81 REQUIRED CONFIG)
find_package(nlohmann_json 3.11 REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(UTF8PROC REQUIRED IMPORTED_TARGET libutf8proc)
# Its one flag is a macro for building it as a DLL; headers parsed with it would not fit files without it.
set_target_properties(PkgConfig::UTF8PROC PROPERTIES INTERFACE_COMPILE_OPTIONS "")

add_subdirectory(server/record)
if(SAWT_SERVER)
  add_subdirectory(server)
endif()
if(SAWT_FUZZ)
  add_subdirectory(tests/fuzz)
elseif(WIN32)
  add_subdirectory(tests/windows EXCLUDE_FROM_ALL)
elseif(SAWT_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()

include(cmake/batches.cmake)
if(SAWT_BATCH_LAYERS)
  sawt_batch_together(sawt_disclosure sawt_core sawt_auth sawt_room)
  sawt_batch_together(sawt_export sawt_xlsx sawt_formats)
  sawt_batch_together(sawt_downloads sawt_transfer sawt_workspaces sawt_desktop sawt_plain)
  sawt_batch_together(sawt_online sawt_hall sawt_api)
endif()
sawt_batch_directory(${PROJECT_SOURCE_DIR})
