// The log that the options of a command name: in the data folder, in memory, or in a database.
#pragma once

#include "server/cli/commands.hpp"
#include "server/log/postgres_log.hpp"

namespace sawt::cli {

// A node that may write makes its folder and its log key where they are not there yet.
std::variant<std::unique_ptr<log::event_log>, log::open_problem> open_log(const log_options& with, log::access how);

// That address, with the log key that the data folder has.
std::variant<log::database, log::open_problem> database_at(const std::string& address, const log_options& with);

// For a sentence.
inline const std::string& place_of(const log_options& with) {
    return log::is_database(with.log) ? with.log : with.data;
}

}  // namespace sawt::cli
