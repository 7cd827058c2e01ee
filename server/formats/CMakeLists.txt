# Ballot files of other voting programs, read into count cases and written from closed rounds. Pure: text in, text out.
sawt_layer(formats)
target_link_libraries(sawt_formats PUBLIC sawt::sawt PRIVATE sawt_export)
