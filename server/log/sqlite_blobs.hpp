// The table `blob` of a SQLite log. The transaction that stores the first blob creates the table and raises the file to
// format 3. Until then, earlier versions of Sawt can still open the file; afterwards they refuse it, because their
// backups and deletions would leave the blobs out.
//
// Each function returns a SQLite result code, and runs inside the caller's transaction.
#pragma once

#include "server/log/blob_store.hpp"
#include "server/log/sqlite.hpp"

namespace sawt::log::sqlite {

// SQLITE_NOTFOUND if there is no such workshop.
int read_blob(sqlite3* in, const std::string& workshop, const std::string& name, blob_state& into);

int list_blobs(sqlite3* in, const std::string& workshop, std::vector<blob_info>& into);

// Without bytes, erases a blob that exists.
int write_blob(
    sqlite3* in, const std::string& workshop, const std::string& name, const std::optional<std::string>& bytes);

int erase_blobs(sqlite3* in, const std::string& workshop);

bool has_blob_table(sqlite3* in, int& result);
int ensure_blob_table(sqlite3* in);

}  // namespace sawt::log::sqlite
