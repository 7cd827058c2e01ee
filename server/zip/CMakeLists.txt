# Reads and writes ZIP archives.
pkg_check_modules(ARCHIVE REQUIRED IMPORTED_TARGET libarchive)
sawt_layer(zip)
target_link_libraries(sawt_zip PUBLIC sawt_platform PRIVATE PkgConfig::ARCHIVE)
