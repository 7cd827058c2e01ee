# Clients and data folders of each release. See "Earlier releases" in docs/testing.md.
file(GLOB files CONFIGURE_DEPENDS *.test.mjs)
add_test(NAME releases COMMAND ${NODE} --test --test-reporter=spec ${files})
set_tests_properties(releases PROPERTIES ENVIRONMENT SAWT_PROGRAM=$<TARGET_FILE:sawt>)
