# The record and the count: the lowest layer, installed as a library (find_package(sawt), target sawt::sawt).
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
add_library(sawt_record STATIC ${sources})
add_library(sawt::sawt ALIAS sawt_record)

# What is made from the books of words (web/words), for this and the layers above. Node makes it, as it packs the pages.
set(SAWT_WORDS ${PROJECT_BINARY_DIR}/words)
set(SAWT_WORDS ${SAWT_WORDS} PARENT_SCOPE)
file(GLOB books CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/web/words/*.js*)
set(tables dates.inc explanations.cpp languages.inc locales.inc plain_words.hpp refusals.cpp report_texts.cpp report_words.hpp sentences.inc transport.cpp)
list(TRANSFORM tables PREPEND ${SAWT_WORDS}/)
add_custom_command(OUTPUT ${SAWT_WORDS}/made BYPRODUCTS ${tables}
  COMMAND ${NODE} ${PROJECT_SOURCE_DIR}/web/build/tables.mjs ${SAWT_WORDS}
  COMMAND ${CMAKE_COMMAND} -E touch ${SAWT_WORDS}/made
  DEPENDS ${books} ${PROJECT_SOURCE_DIR}/web/build/tables.mjs ${PROJECT_SOURCE_DIR}/web/build/embed.mjs
    ${PROJECT_SOURCE_DIR}/web/build/locale_tables.mjs
  COMMENT "Making the tables of words"
  VERBATIM)
add_custom_target(sawt_words DEPENDS ${SAWT_WORDS}/made)
set_source_files_properties(${tables} PROPERTIES GENERATED ON SKIP_UNITY_BUILD_INCLUSION ON)
add_dependencies(sawt_record sawt_words)
target_include_directories(sawt_record PRIVATE ${SAWT_WORDS} ${PROJECT_SOURCE_DIR})
target_sources(sawt_record PRIVATE ${SAWT_WORDS}/explanations.cpp)

# Every public header must compile alone: the target sawt_record_verify_interface_header_sets builds each by itself.
file(GLOB_RECURSE sawt_headers CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/include/sawt/*.hpp)
target_sources(sawt_record PUBLIC FILE_SET HEADERS BASE_DIRS ${PROJECT_SOURCE_DIR}/include FILES ${sawt_headers})
set_target_properties(sawt_record PROPERTIES
  VERIFY_INTERFACE_HEADER_SETS ON
  EXPORT_NAME sawt
  OUTPUT_NAME sawt
)

target_compile_features(sawt_record PUBLIC cxx_std_23)
# With GNU extensions, which CMake turns on by default, Boost 1.81 repeats a definition of GCC's own library.
target_compile_definitions(sawt_record INTERFACE
  "$<$<NOT:$<STREQUAL:$<TARGET_PROPERTY:CXX_EXTENSIONS>,OFF>>:BOOST_CSTDFLOAT_NO_LIBQUADMATH_SUPPORT>")
target_link_libraries(sawt_record
  PUBLIC Boost::headers nlohmann_json::nlohmann_json
  PRIVATE OpenSSL::Crypto PkgConfig::SODIUM PkgConfig::UTF8PROC $<BUILD_INTERFACE:sawt_options>
)

sawt_precompile(sawt_record PRIVATE <nlohmann/json.hpp> <boost/multiprecision/cpp_int.hpp>
  <algorithm> <map> <memory> <optional> <span> <string> <unordered_map> <variant> <vector>)

# The component `library` is what other projects need; the program and its pages are installed by others.
set(sawt_package ${CMAKE_INSTALL_LIBDIR}/cmake/sawt)
install(TARGETS sawt_record EXPORT sawt
  ARCHIVE COMPONENT library
  FILE_SET HEADERS COMPONENT library)
install(EXPORT sawt NAMESPACE sawt:: FILE sawt-targets.cmake DESTINATION ${sawt_package} COMPONENT library)
configure_package_config_file(sawt-config.cmake.in sawt-config.cmake INSTALL_DESTINATION ${sawt_package})
write_basic_package_version_file(sawt-config-version.cmake COMPATIBILITY SameMajorVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/sawt-config.cmake ${CMAKE_CURRENT_BINARY_DIR}/sawt-config-version.cmake
  DESTINATION ${sawt_package} COMPONENT library)
