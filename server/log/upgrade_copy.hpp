// The copy of a data folder that is made before a release with other formats first writes to it. The release that wrote
// the folder can serve that copy.
#pragma once

#include "server/log/sqlite_log.hpp"

#include <filesystem>
#include <string>
#include <variant>

namespace sawt::log {

// The copy still has what is later erased, so it is not kept for ever.
inline constexpr int upgrade_copy_days = 30;

// Call it before opening the folder for writing. Returns the new copy, or an empty path if none was needed. Also
// removes an expired copy.
std::variant<std::filesystem::path, open_problem> copy_before_upgrade(const std::filesystem::path& folder);

// Call it when a workshop has been deleted: removes the copy if it has that workshop.
void remove_upgrade_copy_with(const std::filesystem::path& folder, const std::string& workshop);

}  // namespace sawt::log
