# Whole elections with known results: the files in cases/, and those of any folder named by SAWT_COUNTING_CASES when the tests run.
add_executable(counting_tests agendas_test.cpp case_files.cpp cases_test.cpp explain_cases_test.cpp malformed_ballots_test.cpp result_comparison.cpp result_comparison_test.cpp
  rules_text_test.cpp)
target_link_libraries(counting_tests PRIVATE sawt::sawt sawt_catch sawt_options)
target_compile_definitions(counting_tests PRIVATE SAWT_CASES="${CMAKE_CURRENT_SOURCE_DIR}/cases"
  SAWT_AGENDAS="${CMAKE_CURRENT_SOURCE_DIR}/agendas" SAWT_MALFORMED_BALLOTS="${CMAKE_CURRENT_SOURCE_DIR}/malformed_ballots.json"
  SAWT_RULES_TEXT="${PROJECT_SOURCE_DIR}/server/record/counting-rules.txt")
sawt_precompile(counting_tests REUSE_FROM sawt_test_headers)
add_test(NAME counting COMMAND counting_tests)
if(SAWT_SERVER)
  set_tests_properties(counting PROPERTIES ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt>)
endif()
add_test(NAME counting_third_party COMMAND counting_tests [third-party])
set_tests_properties(counting_third_party PROPERTIES ENVIRONMENT SAWT_TEST_NEEDS=SAWT_COUNTING_CASES)

# Ballots and parameters for any method, for the tests below and in other folders.
add_library(sawt_random_ballots STATIC method_setups.cpp random_ballots.cpp spoilt.cpp)
target_include_directories(sawt_random_ballots PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(sawt_random_ballots PUBLIC sawt::sawt PRIVATE sawt_options)

# What holds for every method whatever the ballots.
add_executable(counting_property_tests property_test.cpp)
target_link_libraries(counting_property_tests PRIVATE sawt::sawt sawt_random_ballots sawt_catch sawt_options)
sawt_precompile(counting_property_tests REUSE_FROM sawt_test_headers)
add_test(NAME counting_property COMMAND counting_property_tests)

# The independent recount (web/recount) against the server.
if(SAWT_SERVER)
  find_program(NODE node REQUIRED)
  add_executable(held_votes recount/held_votes.cpp)
  target_link_libraries(held_votes PRIVATE sawt_core sawt_random_ballots sawt_options)
  target_compile_definitions(held_votes PRIVATE SAWT_SAMPLE="${PROJECT_SOURCE_DIR}/server/agendas/hebron-sample.json"
    SAWT_AGENDAS="${CMAKE_CURRENT_SOURCE_DIR}/agendas")
  set(workshops {1000/10000})
  if(SAWT_SANITIZE)
    set(workshops {260/1000})  # each one starts the program, which a sanitizer makes slow
  endif()
  add_test(NAME counting_recount
    COMMAND ${NODE} --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/recount/server.test.mjs ${workshops} {seed})
  set_tests_properties(counting_recount PROPERTIES ENVIRONMENT
    "SAWT_HELD_VOTES=$<TARGET_FILE:held_votes>;SAWT_PROGRAM=$<TARGET_FILE:sawt>")
  add_test(NAME counting_quartiles COMMAND ${NODE} --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/quartiles.test.mjs)
  set_tests_properties(counting_quartiles PROPERTIES ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt>)
endif()
