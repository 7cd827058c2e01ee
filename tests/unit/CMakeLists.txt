# The lowest floor, one file of tests for each header.
add_executable(unit_tests
  # Numbers, texts, proof and counting.
  agreement_test.cpp
  allocation_test.cpp
  approval_test.cpp
  ballot_box_test.cpp
  ballot_pile_test.cpp
  borda_test.cpp
  canonical_test.cpp
  committees_test.cpp
  concordance_test.cpp
  delphi_test.cpp
  dots_test.cpp
  exact_sums_test.cpp
  group_results_test.cpp
  irv_test.cpp
  majority_judgment_test.cpp
  merkle_test.cpp
  numbers_test.cpp
  pairwise_comparison_test.cpp
  pairwise_methods_test.cpp
  pb_greedy_test.cpp
  pb_mes_test.cpp
  plurality_test.cpp
  priority_matrix_test.cpp
  qa_upvotes_test.cpp
  quadratic_test.cpp
  ranking_ballot_test.cpp
  rational_test.cpp
  recount_test.cpp
  rules_test.cpp
  score_test.cpp
  stv_test.cpp
  weighted_distribution_test.cpp
  words_test.cpp
  # Why a result is what it is, in words.
  explain_budgets_test.cpp
  explain_rankings_test.cpp
  explain_sums_test.cpp
  explain_test.cpp
  explain_words_test.cpp
  explained.cpp
  # The workshop: agenda, entries and the fold.
  agenda_test.cpp
  entry_test.cpp
  first_entries_test.cpp
  kept_ballots_test.cpp
  languages_test.cpp
  locales_test.cpp
  known_readings_test.cpp
  majority_rule_test.cpp
  secrecy_test.cpp
  text_input_test.cpp
  text_test.cpp
  workshop_agenda_test.cpp
  workshop_shift_test.cpp
  wording_and_rounding_test.cpp
  workshop_test.cpp
  # The log's proof.
  audit_test.cpp
  checkpoint_test.cpp
  log_format_test.cpp
  log_seal_test.cpp
  merkle_tree_test.cpp
  signed_note_test.cpp
  yardstick_test.cpp
  # What people say of what was written.
  text_stacks_test.cpp
  # What is taken in.
  ballot_limits_test.cpp
)
# Only this file gets the absolute path, so that checkouts share the others in ccache.
set_source_files_properties(text_input_test.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
  COMPILE_DEFINITIONS SAWT_TEXT_INPUT="${PROJECT_SOURCE_DIR}/tests/vectors/text_input.json")
target_include_directories(unit_tests PRIVATE ${SAWT_WORDS})
target_link_libraries(unit_tests PRIVATE sawt::sawt sawt_catch sawt_options)
sawt_precompile(unit_tests REUSE_FROM sawt_test_headers)
add_test(NAME unit COMMAND unit_tests)
