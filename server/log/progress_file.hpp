// The file sawt.progress, which records outside the database how far each workshop's log has been acknowledged. SQLite
// cannot tell a lost or shortened write-ahead log from one that was never written; this file can.
//
// It has one fixed-size line per workshop, overwritten after each commit and not flushed. After a power cut it may be
// behind the database, which is harmless, but it is never ahead.
#pragma once

#include "server/log/sqlite_log.hpp"
#include "server/platform/file.hpp"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <unordered_map>

namespace sawt::log {

inline constexpr const char* progress_file_name = "sawt.progress";

// Writes the file, for the holder of the folder's lock. Not thread-safe.
class progress_file {
public:
    std::optional<open_problem> open(const std::filesystem::path& folder);

    // Call it once the entries up to `last` are on disk. A failure is ignored: it only leaves the file behind.
    void record(const std::string& workshop, entry_number last) noexcept;

    // Call it before a workshop is deleted. Waits for the disk.
    boost::system::error_code erase(const std::string& workshop);

private:
    struct line {
        std::uint64_t offset = 0;
        entry_number last = 0;
    };

    std::optional<platform::file> file_;
    std::unordered_map<std::string, line> lines_;
    std::uint64_t end_ = 0;
};

// Refuses a folder whose database lacks acknowledged entries. Changes nothing, and is safe beside a running server.
std::optional<open_problem> check_progress(const std::filesystem::path& folder);

}  // namespace sawt::log
