# Online access: its settings, the tunnel program that it starts, and the check of its public address.
sawt_layer(online)
find_package(Boost 1.81 REQUIRED CONFIG COMPONENTS url)
target_link_libraries(sawt_online PUBLIC sawt_net sawt_log PRIVATE spdlog::spdlog Boost::url PkgConfig::SODIUM)
