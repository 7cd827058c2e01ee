// The log in a PostgreSQL database with quorum commit, which any number of nodes share. What makes it right:
//
//   1. Lock, then read, then number: a transaction locks the rows of its workshops in the order of their codes, reads
//      what others have added, and only then makes lines and passes over repeats.
//   2. One connection writes and looks; replay and downloads read on others, as far as that one has come.
//   3. Shown only when confirmed: a row can be visible while one disk alone has it. So what was read is told after a
//      later commit of our own has had its quorum.
//   4. A silent connection is closed, never cancelled, and a commit with a warning is none.
//   5. No session outlives its node.
//   6. The newest primary, and never an older one than before.
//   7. Two disks, or it says so.
#pragma once

#include "server/log/sqlite_log.hpp"

#include <sawt/signed_note.hpp>

namespace sawt::log {

constexpr std::uint64_t postgres_format = 3;  // the highest format of the tables that this program can use

inline bool is_database(std::string_view address) {
    return address.starts_with("postgres://") || address.starts_with("postgresql://");
}

struct database {
    std::string address;  // as libpq reads it, with all servers and without a password
    key_seed log_key{};
    bool one_copy = false;        // a primary without a synchronous standby will do
    std::string schema = "sawt";  // a plain name
};

// A problem if this build leaves PostgreSQL out.
std::optional<open_problem> check_postgres_support();

// Makes the tables when they are not there and access is `write`. It has what was confirmed at that moment, until it
// writes or looks. A workshop is taken out only while no other node is connected (errc::device_or_resource_busy).
std::variant<std::unique_ptr<event_log>, open_problem> open_postgres_log(const database& where, access how);

// A key for this purpose that all nodes have, and that tells nothing of the log key (HMAC-SHA-256).
hash common_key(const key_seed& log_key, std::string_view purpose);

}  // namespace sawt::log
