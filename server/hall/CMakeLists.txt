# The rooms of this server. Connects them to the log, threads and sockets.
find_path(QRCODEGEN_INCLUDE qrcodegen.hpp PATH_SUFFIXES qrcodegencpp qrcodegen REQUIRED)
find_library(QRCODEGEN_LIBRARY qrcodegencpp REQUIRED)
find_package(ZLIB REQUIRED)
pkg_check_modules(PROMETHEUS REQUIRED IMPORTED_TARGET prometheus-cpp-core)
sawt_layer(hall)
target_include_directories(sawt_hall SYSTEM PRIVATE ${QRCODEGEN_INCLUDE})
target_link_libraries(sawt_hall PUBLIC sawt_room sawt_auth sawt_export sawt_net sawt_workspaces
                      PRIVATE PkgConfig::SODIUM PkgConfig::PROMETHEUS ${QRCODEGEN_LIBRARY} spdlog::spdlog ZLIB::ZLIB)
