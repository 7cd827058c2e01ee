# Floor 5, under the hall: the voter's pages for browsers that run no script. Pure: requests and frames in, pages out.
add_library(sawt_plain STATIC ballot.cpp errand.cpp fields.cpp pages.cpp paper.cpp shell.cpp slip.cpp wording.cpp style.cpp)
add_dependencies(sawt_plain sawt_words)
target_link_libraries(sawt_plain PUBLIC sawt_export sawt_net PRIVATE sawt_options)
sawt_precompile(sawt_plain REUSE_FROM sawt_record)
