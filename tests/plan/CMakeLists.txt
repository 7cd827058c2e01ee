# The day that ends with a strategy, played over the wire against the whole program.
if(SAWT_SANITIZE MATCHES thread)
  return()  # what is tested here is what people are told, and that tier has its own tests for threads
endif()

find_program(NODE node REQUIRED)
foreach(name added_content agreement annulled_votes assistant_effects attendance attendance_grid budget_ties corrected_attendance decisions edited_content excel_files findings follow_up for_funder funder_content group_claims hands_with_cards hidden_options hostile_texts idea_board issued_reports killed_tables languages logo meeting_rules next_step long_lists large_day
    number_sheet one_page one_value open_answers pairs paper_ballots register_history register_limits register_projects register_releases reopened_groups
    plain_polls presenter_slides sample quorum_with_cards report_history results_mode revisions roles rounds_search runoff same_outcome same_verdict schemas screen_messages shared_sheet short_strategy signed_strategy slides_content stated_rules
    strategy_layout templates tie_break true_labels verdicts vote_again vote_log vote_log_recount word_file)
  add_test(NAME plan_${name} COMMAND ${NODE} --test --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/${name}.test.mjs)
  set_tests_properties(plan_${name} PROPERTIES TIMEOUT 300
    ENVIRONMENT "SAWT_PROGRAM=$<TARGET_FILE:sawt>;SAWT_FAULT_SHIM=$<TARGET_FILE:fault_shim>")
endforeach()
set_tests_properties(plan_attendance_grid plan_issued_reports plan_large_day plan_register_history plan_register_limits
  PROPERTIES TIMEOUT 2400)  # sanitizers slow their long cases and the many seeds of `./dev test full`
set_tests_properties(plan_rounds_search PROPERTIES TIMEOUT 14400)  # the complete search of `./dev test full`, with sanitizers
set_tests_properties(plan_pairs PROPERTIES TIMEOUT 3600)  # every slip on every day, in `./dev test full`
