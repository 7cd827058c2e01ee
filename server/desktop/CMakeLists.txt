# The desktop app: its folder, its link to the start page, and backups as ZIP files.
sawt_layer(desktop)
target_link_libraries(sawt_desktop PUBLIC sawt_downloads PRIVATE PkgConfig::SODIUM)
