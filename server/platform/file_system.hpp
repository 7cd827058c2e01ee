// What the file system under a path does and does not guarantee. Any thread.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace sawt::platform {

// The type of the network file system that holds `path`, such as "nfs4", or on Windows its drive. Nothing if it is
// local or cannot be determined. A path that does not exist yet is judged by its nearest existing parent.
std::optional<std::string> network_file_system(const std::filesystem::path& path);

// Whether the permissions of the file and of its folder let other users read it. False if it does not exist.
bool others_can_read(const std::filesystem::path& file);

// Advice for when they can, as part of a sentence.
std::string_view how_to_restrict_folder();

// Gives a file that SQLite has created beside a database that database's permissions. SQLite itself does so everywhere
// except on Windows.
void match_permissions(const std::filesystem::path& side_file, const std::filesystem::path& database);

}  // namespace sawt::platform
