# ZIP archives, workbooks and progress, without a server.
add_executable(downloads_tests downloads_test.cpp images_test.cpp ../net/fake_pages.cpp)
target_link_libraries(downloads_tests PRIVATE sawt_desktop sawt_downloads sawt_xlsx sawt_catch sawt_options)
sawt_precompile(downloads_tests REUSE_FROM sawt_test_headers)
add_test(NAME downloads COMMAND downloads_tests)
