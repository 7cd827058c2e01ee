// The codes of deleted workshops, in the data folder's file `deleted-codes`, one per line. They are never given out
// again: a phone that remembers the old log would report the new one as altered. The caller holds the folder's lock.
#pragma once

#include "server/log/data_folder.hpp"

#include <filesystem>
#include <optional>
#include <set>
#include <string>

namespace sawt::log {

inline constexpr const char* deleted_codes_file = "deleted-codes";

// Empty if the file does not exist.
std::set<std::string> deleted_codes(const std::filesystem::path& folder);

// Durable when it returns without a problem.
std::optional<open_problem> add_deleted_code(const std::filesystem::path& folder, const std::string& code);

}  // namespace sawt::log
