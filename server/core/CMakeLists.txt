# Floor 1: who may ask, who may see what, and the words on the wire. Pure.
add_library(sawt_core STATIC
  frames.cpp
  identity.cpp
  message.cpp
  once_numbers.cpp
  decide.cpp
  project_frames.cpp
  refusal_text.cpp
  sealing.cpp
  ${SAWT_WORDS}/refusals.cpp
  shown_key.cpp
  shown_result.cpp
  views.cpp)
target_include_directories(sawt_core PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(sawt_core PUBLIC sawt::sawt PRIVATE sawt_options OpenSSL::Crypto PkgConfig::SODIUM)
add_dependencies(sawt_core sawt_words)
sawt_precompile(sawt_core REUSE_FROM sawt_record)
