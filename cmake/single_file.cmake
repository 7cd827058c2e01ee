# SAWT_STATIC: one executable that needs no libraries besides the system's own. packaging/build_dependencies builds the
# static libraries that Debian does not ship.
if(NOT SAWT_TARGET)  # a toolchain file names another
  set(SAWT_TARGET linux-static)
endif()
set(dependencies ${PROJECT_SOURCE_DIR}/build/dependencies/${SAWT_TARGET})
if(NOT EXISTS ${dependencies}/NOTICES.txt)
  message(FATAL_ERROR "The static libraries are missing. Run: packaging/build_dependencies ${SAWT_TARGET}")
endif()

list(PREPEND CMAKE_PREFIX_PATH ${dependencies})
set(CMAKE_FIND_LIBRARY_SUFFIXES .a)
set(OPENSSL_USE_STATIC_LIBS ON)
set(ZLIB_USE_STATIC_LIBS ON)
if(APPLE)
  add_link_options(LINKER:-dead_strip LINKER:-x)  # macOS has no static C library; -x drops local symbols
else()
  add_link_options(-static LINKER:--gc-sections)
endif()
# ARM's defaults differ from those of x86-64, where the tests run.
add_compile_options(-fsigned-char -ffp-contract=off)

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
sawt_provide_package(fmt fmt::fmt)
target_compile_definitions(fmt::fmt INTERFACE FMT_HEADER_ONLY)
sawt_provide_package(spdlog spdlog::spdlog)
target_compile_definitions(spdlog::spdlog INTERFACE SPDLOG_FMT_EXTERNAL FMT_HEADER_ONLY)

if(CMAKE_CROSSCOMPILING)
  # The machine's own package files would put /usr/include on the cross compiler's path.
  sawt_provide_package(Boost Boost::headers Boost::url)
  sawt_provide_package(nlohmann_json nlohmann_json::nlohmann_json)
  sawt_provide_package(CLI11 CLI11::CLI11)
  target_link_libraries(Boost::url INTERFACE ${dependencies}/lib/libboost_url.a)
endif()
if(WIN32)
  add_compile_definitions(UTF8PROC_STATIC SODIUM_STATIC LIBARCHIVE_STATIC)
elseif(LINUX)
  add_compile_options(-ffunction-sections -fdata-sections)
  set(CMAKE_CXX_STANDARD_LIBRARIES "-lnettle -lacl -llzma -lzstd -llz4 -lbz2 -lz")  # for Debian's libarchive
endif()
