# Other people's vectors for proofs, notes and signatures. They are not kept here: SAWT_PROOF_VECTORS names the folder that holds them when the
# tests run, and without it the test counts as skipped.
add_executable(proof_vectors proof_vectors.cpp)
target_link_libraries(proof_vectors PRIVATE sawt::sawt sawt_options)
add_test(NAME proof_vectors COMMAND proof_vectors)
set_tests_properties(proof_vectors PROPERTIES ENVIRONMENT SAWT_TEST_NEEDS=SAWT_PROOF_VECTORS)
