// The table `directory` of a SQLite log, which has one row. The transaction that first writes it creates the table and
// raises the file to format 4.
//
// Each function returns a SQLite result code, and runs inside the caller's transaction.
#pragma once

#include "server/log/sqlite.hpp"

namespace sawt::log::sqlite {

int read_directory(sqlite3* in, std::string& into);
int write_directory(sqlite3* in, const std::string& text);

}  // namespace sawt::log::sqlite
