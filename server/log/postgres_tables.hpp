// What Sawt keeps in a database, and how its rows are read. As in SQLite a row holds a batch: its lines, parted by line
// feeds, and their leaves. All of it throws postgres::failure.
#pragma once

#include "server/log/event_log.hpp"
#include "server/log/postgres.hpp"

#include <sawt/signed_note.hpp>

namespace sawt::log::postgres {

bool has_tables(connection& in);
bool has_blob_table(connection& in);

// Within a transaction. Both create the table of blobs if it is missing.
void ensure_blob_table(connection& in);
void write_blob(connection& in, const std::string& workshop, const std::string& name, std::string_view bytes);

// Within the transaction that deletes a workshop's row: removes the rest, and records the code in the table `deleted`,
// by which other nodes tell a deletion from a loss.
void finish_deletion(connection& in, const std::string& workshop);
std::vector<std::string> deleted_codes_in(connection& in);
bool was_deleted(connection& in, const std::string& workshop);

// Under a lock, where they are not there: nodes may start together.
void make_tables(connection& in, const std::string& schema, const key_seed& log_key);

// Fails for good where a newer version has made them, or another key signs this log.
void check_format(std::uint64_t found);
void check_tables(connection& in, const key_seed& log_key);

// The entries `from` to `until`, each held against its leaf; errc::illegal_byte_sequence where one is not as it was.
void read_entries(connection& in, const std::string& workshop, entry_number from, entry_number until,
    const std::function<void(stored_entry&&)>& give);

// Zeros where there is no such entry.
hash leaf_at(connection& in, const std::string& workshop, entry_number entry);

// A workshop's secrets under the log key (XChaCha20-Poly1305, for that workshop alone): a dump opens no desk.
std::string sealed(const std::string& secrets, const std::string& workshop, const key_seed& log_key);
std::string unsealed(std::string_view bytes, const std::string& workshop, const key_seed& log_key);

}  // namespace sawt::log::postgres
