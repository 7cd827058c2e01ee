// Checks of the disk that a data folder is on. Each returns one sentence for the operator, or nothing if all is well.
#pragma once

#include "server/cli/commands.hpp"

#include <filesystem>
#include <optional>
#include <string>

namespace sawt::cli {

// SQLite's write-ahead log needs memory that all its users share, and a network share may not pass on locks. A new log
// there is refused. One that exists is served with a warning, so that an upgrade does not stop a working server.
struct network_folder {
    bool is_refused = false;
    std::string text;
};
std::optional<network_folder> check_network_folder(const serve_options& with);

// Some file systems, such as exFAT, ignore the owner-only permissions that Sawt gives its files.
std::optional<std::string> check_key_permissions(const std::filesystem::path& folder);

}  // namespace sawt::cli
