# What the organisers take home. Pure: entries in, text out.
file(GLOB formats CONFIGURE_DEPENDS html/*.cpp docx/*.cpp ooxml/*.cpp pptx/*.cpp)
sawt_layer(export ${formats} ${SAWT_WORDS}/report_texts.cpp)
add_dependencies(sawt_export sawt_words)
target_include_directories(sawt_export PUBLIC ${SAWT_WORDS})
target_link_libraries(sawt_export PUBLIC sawt_core PRIVATE fmt::fmt)
