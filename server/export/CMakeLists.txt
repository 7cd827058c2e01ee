# The exports. Pure: entries in, text out. `content` decides what a document says, and each other folder writes a format.
file(GLOB formats CONFIGURE_DEPENDS content/*.cpp plain_text/*.cpp html/*.cpp docx/*.cpp ooxml/*.cpp pptx/*.cpp)
sawt_layer(export ${formats} ${SAWT_WORDS}/report_texts.cpp)
add_dependencies(sawt_export sawt_words)
target_include_directories(sawt_export PUBLIC ${SAWT_WORDS})
target_link_libraries(sawt_export PUBLIC sawt_core PRIVATE fmt::fmt)
