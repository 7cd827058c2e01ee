# The HTTP routes and their handlers.
sawt_layer(api)
target_link_libraries(sawt_api PUBLIC sawt_hall sawt_desktop sawt_downloads sawt_online PRIVATE sawt_plain sawt_xlsx spdlog::spdlog)
