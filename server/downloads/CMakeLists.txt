# Export files made from a stored log, for both the HTTP API and `sawt export`.
pkg_check_modules(ARCHIVE REQUIRED IMPORTED_TARGET libarchive)
find_package(ZLIB REQUIRED)
sawt_layer(downloads)
target_link_libraries(sawt_downloads PUBLIC sawt_formats sawt_log PRIVATE sawt_xlsx PkgConfig::ARCHIVE PkgConfig::SODIUM ZLIB::ZLIB)
