# Nonces and key exchange, which protect keys and tokens on connections without TLS.
sawt_layer(auth)
target_link_libraries(sawt_auth PUBLIC sawt_core PRIVATE OpenSSL::Crypto PkgConfig::SODIUM)
