# Export files made from a stored log, for both the HTTP API and `sawt export`.
sawt_layer(downloads)
target_link_libraries(sawt_downloads PUBLIC sawt_formats sawt_log sawt_zip PRIVATE sawt_xlsx PkgConfig::SODIUM)
