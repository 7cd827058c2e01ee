# Who may ask, who may see what, and the words on the wire. Pure.
sawt_layer(core ${SAWT_WORDS}/refusals.cpp)
target_link_libraries(sawt_core PUBLIC sawt::sawt PRIVATE OpenSSL::Crypto PkgConfig::SODIUM)
add_dependencies(sawt_core sawt_words)
