# Floor 1: what the organisers take home. Pure: entries in, text out.
add_library(sawt_export STATIC
  annulled.cpp
  ballot_cells.cpp
  chronicle.cpp
  csv.cpp
  document.cpp
  document_frame.cpp
  document_runs.cpp
  html.cpp
  log_table.cpp
  minutes.cpp
  pictures.cpp
  read_me.cpp
  report.cpp
  report_appendix.cpp
  report_board.cpp
  report_front.cpp
  report_ideas.cpp
  report_sheet.cpp
  report_style.cpp
  report_tables.cpp
  sheet_text.cpp
  strategy.cpp
  strategy_html.cpp
  strategy_room.cpp
  voice.cpp
  ${SAWT_WORDS}/report_texts.cpp)
add_dependencies(sawt_export sawt_words)
target_include_directories(sawt_export PUBLIC ${PROJECT_SOURCE_DIR} ${SAWT_WORDS})
target_link_libraries(sawt_export PUBLIC sawt_core PRIVATE sawt_options)
sawt_precompile(sawt_export REUSE_FROM sawt_record)
