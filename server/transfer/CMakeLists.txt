# The workshop file: writing it, checking it and importing it, for both the HTTP API and the command line.
sawt_layer(transfer)
target_link_libraries(sawt_transfer PUBLIC sawt_downloads sawt_core PRIVATE PkgConfig::SODIUM PkgConfig::UTF8PROC)
