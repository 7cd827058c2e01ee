# Who may ask, and the words on the wire. Pure.
sawt_layer(core ${SAWT_WORDS}/refusals.cpp)
target_link_libraries(sawt_core PUBLIC sawt_disclosure PRIVATE OpenSSL::Crypto PkgConfig::SODIUM)
add_dependencies(sawt_core sawt_words)
