// A copy of a log, in a folder or a database, from which a server can be started: backup, restore, and the move from a
// laptop to many nodes and back. Entries keep their bytes, so receipts and checkpoints hold. Blocks.
#pragma once

#include "server/log/deleted_codes.hpp"
#include "server/log/postgres_log.hpp"

#include <array>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <variant>

namespace sawt::log {

// Has the newest formats of the release that last wrote to the folder.
inline constexpr const char* formats_file = "sawt.formats";

// All state of a data folder besides the log itself.
inline constexpr std::array<const char*, 6> state_files{
    "admin-key", "log-key", "agendas", "left-out", deleted_codes_file, formats_file};

struct backup_content {
    std::uint64_t workshops = 0;
    std::uint64_t entries = 0;
    std::uint64_t images = 0;
};

// Copies the log as it is at one moment, with all that was acknowledged before this was called, and the folder's keys
// and other state. `to` must not be there yet; it is there, whole, on disk and with every entry read again, when this
// succeeds, and is not when it fails.
std::variant<backup_content, open_problem> back_up(
    const std::filesystem::path& folder, const std::filesystem::path& to);

// The same without reading the entries again, so that a damaged workshop is copied as it is.
std::optional<open_problem> copy_folder(const std::filesystem::path& folder, const std::filesystem::path& to);

// A verified copy of any log; `keys` is the data folder of one of its servers.
std::variant<backup_content, open_problem> back_up(
    const event_log& from, const std::filesystem::path& keys, const std::filesystem::path& to);

// Into a database that has no log yet. It has all of it when this succeeds, and none when it fails.
std::variant<backup_content, open_problem> back_up(const event_log& from, const database& to);

}  // namespace sawt::log
