# The log: the order of events, and that they are on disk.
pkg_check_modules(LIBPQ REQUIRED IMPORTED_TARGET libpq)
sawt_layer(log)
target_link_libraries(sawt_log PUBLIC sawt::sawt sawt_platform PRIVATE SQLite::SQLite3 PkgConfig::LIBPQ PkgConfig::SODIUM)
