# The record and the count: the lowest floor, installed as a library (find_package(sawt), target sawt::sawt).
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

add_library(sawt_record STATIC)
add_library(sawt::sawt ALIAS sawt_record)

# Numbers, texts, proof and counting.
file(GLOB counting_sources CONFIGURE_DEPENDS counting/*.cpp)
target_sources(sawt_record PRIVATE
  ballot_box.cpp
  ballot_box_groups.cpp
  ballot_box_params.cpp
  canonical.cpp
  count_case.cpp
  group_order.cpp
  merkle.cpp
  numbers.cpp
  parse_json.cpp
  plain_json.cpp
  rational.cpp
  result_json.cpp
  utf8.cpp
  ${counting_sources}
)

# The workshop: agenda, entries and the fold.
target_sources(sawt_record PRIVATE
  act_reading.cpp
  agenda.cpp
  agenda_file.cpp
  agenda_json.cpp
  content.cpp
  deeds.cpp
  entry.cpp
  kept_ballots.cpp
  known_readings.cpp
  languages.cpp
  log_format.cpp
  plan.cpp
  plan_json.cpp
  plan_projects.cpp
  project_editing.cpp
  refusal.cpp
  round_count.cpp
  sheet.cpp
  sheet_groups.cpp
  sheet_reading.cpp
  sheet_tables.cpp
  stage_look.cpp
  text.cpp
  text_stacks.cpp
  verdict.cpp
  workshop.cpp
  workshop_acts.cpp
  workshop_sealed.cpp
  workshop_objections.cpp
  workshop_agenda.cpp
)

# What is taken in, at the door. By itself, so that nothing else is built anew for it.
target_sources(sawt_record PRIVATE ballot_limits.cpp)
set_source_files_properties(ballot_limits.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# What is made from the books of words (web/words), for this and the floors above. Node makes it, as it packs the pages.
find_program(NODE node REQUIRED)
set(SAWT_WORDS ${PROJECT_BINARY_DIR}/words)
set(SAWT_WORDS ${SAWT_WORDS} PARENT_SCOPE)
file(GLOB books CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/web/words/*.js*)
set(tables explanations.cpp languages.inc plain_words.hpp refusals.cpp report_texts.cpp report_words.hpp sentences.inc transport.cpp)
list(TRANSFORM tables PREPEND ${SAWT_WORDS}/)
add_custom_command(OUTPUT ${SAWT_WORDS}/made BYPRODUCTS ${tables}
  COMMAND ${NODE} ${PROJECT_SOURCE_DIR}/web/build/tables.mjs ${SAWT_WORDS}
  COMMAND ${CMAKE_COMMAND} -E touch ${SAWT_WORDS}/made
  DEPENDS ${books} ${PROJECT_SOURCE_DIR}/web/build/tables.mjs ${PROJECT_SOURCE_DIR}/web/build/embed.mjs
  COMMENT "Making the tables of words"
  VERBATIM)
add_custom_target(sawt_words DEPENDS ${SAWT_WORDS}/made)
set_source_files_properties(${tables} PROPERTIES GENERATED ON SKIP_UNITY_BUILD_INCLUSION ON)
add_dependencies(sawt_record sawt_words)
target_include_directories(sawt_record PRIVATE ${SAWT_WORDS} ${PROJECT_SOURCE_DIR})

# Why a result is what it is, in words.
target_sources(sawt_record PRIVATE
  explain/budgets.cpp
  explain/choosing.cpp
  explain/committees.cpp
  explain/duels.cpp
  explain/explain.cpp
  explain/facts.cpp
  explain/grades.cpp
  explain/language.cpp
  explain/names.cpp
  explain/pairs.cpp
  explain/places.cpp
  explain/rankings.cpp
  explain/rating.cpp
  explain/rounds.cpp
  explain/turnout.cpp
  ${SAWT_WORDS}/explanations.cpp
)

# The log's proof.
target_sources(sawt_record PRIVATE
  audit.cpp
  checkpoint.cpp
  log_seal.cpp
  merkle_tree.cpp
  signed_note.cpp
  yardstick.cpp
)

# Every public header must compile alone: the target sawt_record_verify_interface_header_sets builds each by itself.
file(GLOB sawt_headers CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/include/sawt/*.hpp)
target_sources(sawt_record PUBLIC FILE_SET HEADERS BASE_DIRS ${PROJECT_SOURCE_DIR}/include FILES ${sawt_headers})
set_target_properties(sawt_record PROPERTIES
  VERIFY_INTERFACE_HEADER_SETS ON
  EXPORT_NAME sawt
  OUTPUT_NAME sawt
)

target_compile_features(sawt_record PUBLIC cxx_std_20)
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
write_basic_package_version_file(sawt-config-version.cmake COMPATIBILITY SameMinorVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/sawt-config.cmake ${CMAKE_CURRENT_BINARY_DIR}/sawt-config-version.cmake
  DESTINATION ${sawt_package} COMPONENT library)
