# Floor 5: the rooms of this server behind its addresses. Knows rooms, log and sockets; Beast stays below.
add_library(sawt_hall STATIC api.cpp at_work.cpp audience.cpp downloads.cpp figures.cpp hall.cpp join_sheet.cpp key_exchange.cpp letter_box.cpp plan_pages.cpp prepared.cpp proofs.cpp room_host.cpp scratch_file.cpp session.cpp workbook.cpp workbook_sheets.cpp zip_archive.cpp code_guard.cpp turns.cpp)
find_path(QRCODEGEN_INCLUDE qrcodegen.hpp PATH_SUFFIXES qrcodegencpp qrcodegen REQUIRED)
find_library(QRCODEGEN_LIBRARY qrcodegencpp REQUIRED)
target_include_directories(sawt_hall SYSTEM PRIVATE ${QRCODEGEN_INCLUDE})
target_sources(sawt_hall PRIVATE api_voters.cpp first_pages.cpp lookout.cpp porch.cpp room_host_log.cpp api_plain.cpp api_lifecycle.cpp workshop_copy.cpp)
find_package(ZLIB REQUIRED)
pkg_check_modules(XLSXWRITER REQUIRED IMPORTED_TARGET xlsxwriter)
pkg_check_modules(PROMETHEUS REQUIRED IMPORTED_TARGET prometheus-cpp-core)
pkg_check_modules(ARCHIVE REQUIRED IMPORTED_TARGET libarchive)
target_link_libraries(sawt_hall PUBLIC sawt_room sawt_log sawt_export sawt_net
                      PRIVATE sawt_plain sawt_options OpenSSL::Crypto PkgConfig::SODIUM PkgConfig::XLSXWRITER PkgConfig::ARCHIVE PkgConfig::PROMETHEUS ${QRCODEGEN_LIBRARY} spdlog::spdlog ZLIB::ZLIB)
sawt_precompile(sawt_hall REUSE_FROM sawt_record)

# They use the names of server/export as their own.
set_source_files_properties(workbook.cpp workbook_sheets.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
