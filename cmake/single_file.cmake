# SAWT_STATIC: one executable that needs no libraries besides the system's own. packaging/build_dependencies builds the
# static libraries that Debian does not ship.
if(WIN32)
  set(dependencies ${PROJECT_SOURCE_DIR}/build/dependencies/windows)
else()
  set(dependencies ${PROJECT_SOURCE_DIR}/build/dependencies/linux-static)
endif()
if(NOT EXISTS ${dependencies}/NOTICES.txt)
  cmake_path(GET dependencies FILENAME target)
  message(FATAL_ERROR "The static libraries are missing. Run: packaging/build_dependencies ${target}")
endif()

list(PREPEND CMAKE_PREFIX_PATH ${dependencies})
set(CMAKE_FIND_LIBRARY_SUFFIXES .a)
set(OPENSSL_USE_STATIC_LIBS ON)
set(ZLIB_USE_STATIC_LIBS ON)
add_link_options(-static LINKER:--gc-sections)

# Makes find_package(PACKAGE) succeed without a search, for a package whose targets are defined here.
function(sawt_provide_package package)
  string(TOLOWER ${package} name)
  file(WRITE ${CMAKE_FIND_PACKAGE_REDIRECTS_DIR}/${name}-config.cmake "")
  file(WRITE ${CMAKE_FIND_PACKAGE_REDIRECTS_DIR}/${name}-config-version.cmake "set(PACKAGE_VERSION_COMPATIBLE TRUE)")
  foreach(target IN LISTS ARGN)
    add_library(${target} INTERFACE IMPORTED)
    target_include_directories(${target} INTERFACE ${dependencies}/include)
  endforeach()
endfunction()

# Debian has only shared libraries of spdlog and fmt, but both also work as headers alone.
sawt_provide_package(spdlog spdlog::spdlog)
target_compile_definitions(spdlog::spdlog INTERFACE SPDLOG_FMT_EXTERNAL FMT_HEADER_ONLY)

if(WIN32)
  # The machine's own package files would put /usr/include on the cross compiler's path.
  sawt_provide_package(Boost Boost::headers Boost::url)
  sawt_provide_package(nlohmann_json nlohmann_json::nlohmann_json)
  sawt_provide_package(CLI11 CLI11::CLI11)
  target_link_libraries(Boost::url INTERFACE ${dependencies}/lib/libboost_url.a)
  add_compile_definitions(UTF8PROC_STATIC SODIUM_STATIC LIBARCHIVE_STATIC)
else()
  add_compile_options(-ffunction-sections -fdata-sections)
  set(CMAKE_CXX_STANDARD_LIBRARIES "-lnettle -lacl -llzma -lzstd -llz4 -lbz2 -lz")  # for Debian's libarchive
endif()
