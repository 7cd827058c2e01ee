# Fuzz targets for clang's libFuzzer (./dev fuzz). Every other build replays the inputs that the fuzzer has kept.

# sawt_fuzz_target(NAME CORPUS SOURCE...) makes NAME_fuzz, or NAME_corpus and its test; `target` is then its name.
function(sawt_fuzz_target name corpus)
  if(SAWT_FUZZ)
    set(target ${name}_fuzz)
    add_executable(${target} ${ARGN})
    target_link_options(${target} PRIVATE -fsanitize=fuzzer)
  else()
    set(target ${name}_corpus)
    set(archive ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${corpus}.tar.gz)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${archive})
    file(REMOVE_RECURSE ${CMAKE_CURRENT_BINARY_DIR}/${corpus})
    file(ARCHIVE_EXTRACT INPUT ${archive} DESTINATION ${CMAKE_CURRENT_BINARY_DIR}/${corpus})
    add_executable(${target} ${ARGN})
    target_link_libraries(${target} PRIVATE corpus_run)
    set(replay $<TARGET_FILE:${target}> ${CMAKE_CURRENT_BINARY_DIR}/${corpus})
    if(name STREQUAL room)
      list(PREPEND replay ${NODE} --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/commands.test.mjs)
    endif()
    add_test(NAME ${target} COMMAND ${replay})
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
  set(target ${target} PARENT_SCOPE)
endfunction()

if(NOT SAWT_FUZZ)
  add_library(corpus_run OBJECT corpus_run.cpp)
endif()

sawt_fuzz_target(count count count_fuzz.cpp)
target_link_libraries(${target} PRIVATE sawt::sawt)

sawt_fuzz_target(formats formats formats_fuzz.cpp)
target_link_libraries(${target} PRIVATE sawt_formats)

sawt_fuzz_target(jpeg jpeg jpeg_fuzz.cpp ${PROJECT_SOURCE_DIR}/server/api/image_header.cpp)
target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR})
target_link_libraries(${target} PRIVATE sawt_options)

sawt_fuzz_target(request requests request_fuzz.cpp ${PROJECT_SOURCE_DIR}/tests/net/fake_pages.cpp)
target_link_libraries(${target} PRIVATE sawt_net sawt_options)

sawt_fuzz_target(channel channel channel_fuzz.cpp)
target_link_libraries(${target} PRIVATE sawt_auth sawt_options)

sawt_fuzz_target(file files file_fuzz.cpp)
target_link_libraries(${target} PRIVATE sawt_transfer sawt_pages sawt_options)

sawt_fuzz_target(room rooms room_fuzz.cpp)
target_link_libraries(${target} PRIVATE sawt_room sawt_export sawt_log sawt_options)
target_compile_definitions(${target} PRIVATE SAWT_AGENDAS="${PROJECT_SOURCE_DIR}/tests/counting/agendas")
if(SAWT_FUZZ)
  target_sources(${target} PRIVATE ../counting/random_ballots.cpp ../counting/spoilt.cpp)
else()
  target_link_libraries(${target} PRIVATE sawt_random_ballots)
endif()
