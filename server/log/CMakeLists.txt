# Floor 2, the log: the order of events, and that they are on disk.
pkg_check_modules(LIBPQ REQUIRED IMPORTED_TARGET libpq)
add_library(sawt_log STATIC advice.cpp backup.cpp data_folder.cpp deleted_codes.cpp log_writer.cpp memory_log.cpp postgres.cpp postgres_log.cpp postgres_news.cpp postgres_tables.cpp sqlite.cpp sqlite_file.cpp sqlite_log.cpp sqlite_reader.cpp sqlite_writer.cpp)
target_include_directories(sawt_log PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(sawt_log PUBLIC sawt::sawt Boost::headers Threads::Threads PRIVATE SQLite::SQLite3 PkgConfig::LIBPQ PkgConfig::SODIUM sawt_options)
