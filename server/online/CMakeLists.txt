# Online access: its settings, and the tunnel program that it starts and watches.
sawt_layer(online)
target_link_libraries(sawt_online PUBLIC sawt_net sawt_log PRIVATE spdlog::spdlog)
