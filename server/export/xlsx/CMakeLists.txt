# The Excel files. A layer of its own, because libxlsxwriter writes files.
pkg_check_modules(XLSXWRITER REQUIRED IMPORTED_TARGET xlsxwriter)
sawt_layer(xlsx)
target_link_libraries(sawt_xlsx PUBLIC sawt_export sawt_platform PRIVATE sawt_zip PkgConfig::XLSXWRITER)
