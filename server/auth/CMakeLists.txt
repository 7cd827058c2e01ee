# The encrypted channel and one-time numbers, which protect ballots, tokens and keys on connections without TLS.
sawt_layer(auth)
target_link_libraries(sawt_auth PUBLIC sawt_core PRIVATE PkgConfig::SODIUM)
