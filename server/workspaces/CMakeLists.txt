# Workspaces and access links, for both the HTTP API and the command line.
sawt_layer(workspaces)
target_link_libraries(sawt_workspaces PUBLIC sawt_transfer PRIVATE PkgConfig::SODIUM)
