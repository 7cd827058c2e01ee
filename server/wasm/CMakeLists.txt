# The record and the count as WebAssembly, for the page that recounts a log without a server (web/check). A project of its own, since it has a
# compiler of its own: ./dev calls it with Emscripten's, whenever these sources changed.
cmake_minimum_required(VERSION 3.25)
project(sawt_wasm LANGUAGES CXX)

if(NOT EMSCRIPTEN)
  message(FATAL_ERROR "This needs Emscripten: emcmake cmake -S server/wasm -B build/wasm -G Ninja")
endif()
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG")  # for size Emscripten inlines nothing, and a log of 100,000 lines then takes 20 s instead of a few

get_filename_component(top ${CMAKE_CURRENT_SOURCE_DIR}/../.. ABSOLUTE)
include(${top}/cmake/ccache.cmake)
include(${top}/cmake/jobs.cmake)
sawt_limit_jobs(1500)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${top}/server/record/*.cpp)
list(REMOVE_ITEM sources ${top}/server/record/results/count_case.cpp)  # reads case files, and no log has one

# The libraries that are headers alone are this machine's; only they may be found, so each gets a name in a folder of its own.
set(headers ${CMAKE_CURRENT_BINARY_DIR}/headers)
file(MAKE_DIRECTORY ${headers})
foreach(name boost nlohmann)
  find_path(${name}_folder ${name} PATHS /usr/include /usr/local/include NO_CMAKE_FIND_ROOT_PATH REQUIRED)
  file(CREATE_LINK ${${name}_folder}/${name} ${headers}/${name} SYMBOLIC)
endforeach()

# utf8proc's tables, told by utf8proc itself: with the compiler of this machine, not the one for the page.
find_program(HOST_CXX NAMES c++ g++ REQUIRED)
set(tables ${CMAKE_CURRENT_BINARY_DIR}/tables)
file(MAKE_DIRECTORY ${tables})
add_custom_command(OUTPUT ${tables}/unicode_tables.inc
  COMMAND ${HOST_CXX} -std=c++20 -O1 -o ${tables}/unicode_tables ${CMAKE_CURRENT_SOURCE_DIR}/unicode_tables.cpp -lutf8proc
  COMMAND ${tables}/unicode_tables > ${tables}/unicode_tables.inc
  DEPENDS unicode_tables.cpp
  COMMENT "Asking utf8proc for its tables")

# What explanations say, and the facts of the languages, from the books of words.
find_program(NODE node REQUIRED)
set(words ${CMAKE_CURRENT_BINARY_DIR}/words)
file(GLOB books CONFIGURE_DEPENDS ${top}/web/words/*.js*)
add_custom_command(OUTPUT ${words}/explanations.cpp ${words}/languages.inc ${words}/locales.inc
  COMMAND ${NODE} ${top}/web/build/tables.mjs ${words}
  DEPENDS ${books} ${top}/web/build/tables.mjs ${top}/web/build/embed.mjs ${top}/web/build/locale_tables.mjs
  COMMENT "Making the tables of words")

file(GLOB policy CONFIGURE_DEPENDS ${top}/server/disclosure/*.cpp)
list(APPEND sources ${policy})
set(others ${words}/explanations.cpp ${top}/server/core/views.cpp ${top}/server/core/attendance_view.cpp stand_ins/sha256.cpp stand_ins/sodium.cpp stand_ins/utf8proc.cpp)
add_executable(record record.cpp ${sources} ${others} ${words}/languages.inc ${tables}/unicode_tables.inc)
target_include_directories(record PRIVATE stand_ins ${tables} ${words} ${headers} ${top}/include ${top})
# Exceptions of the engine itself: a line that is no entry is told by one, and the page must live on.
target_compile_options(record PRIVATE -fwasm-exceptions -Wall -Wextra)
# What the page lends (verify, normalize) is defined nowhere here, and Emscripten would look for it in a script of its own.
target_link_options(record PRIVATE -fwasm-exceptions --no-entry -sSTANDALONE_WASM -sERROR_ON_UNDEFINED_SYMBOLS=0 -sWARN_ON_UNDEFINED_SYMBOLS=0 -sALLOW_MEMORY_GROWTH -sMAXIMUM_MEMORY=2GB)
set_target_properties(record PROPERTIES SUFFIX .wasm)

# The record's own sources are compiled in batches.
set_source_files_properties(record.cpp ${others} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
set(SAWT_BATCH_SIZE 100)
include(${top}/cmake/batches.cmake)
sawt_batch_target(record)
