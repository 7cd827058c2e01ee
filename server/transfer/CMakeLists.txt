# The workshop file: writing it, checking it and importing it, for both the HTTP API and the command line.
pkg_check_modules(ARCHIVE REQUIRED IMPORTED_TARGET libarchive)
sawt_layer(transfer)
target_link_libraries(sawt_transfer PUBLIC sawt_downloads sawt_core
                      PRIVATE PkgConfig::ARCHIVE PkgConfig::SODIUM PkgConfig::UTF8PROC)
