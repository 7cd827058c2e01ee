// The start page's Back up, and the desktop app's Restore. A backup is a ZIP file of a data folder. Every call blocks
// for the disk; one thread at a time.
#pragma once

#include "server/log/backup.hpp"
#include "server/platform/file.hpp"

#include <filesystem>
#include <optional>
#include <string_view>
#include <variant>

namespace sawt::desktop {

using problem = log::open_problem;

class backups {
public:
    // Work files and replaced data go into `app_folder`, which must be on the same disk as `data_folder`.
    backups(std::filesystem::path app_folder, std::filesystem::path data_folder);

    // Completes a restore that a crash interrupted, and removes work files. Call it before serving.
    void recover();

    // Safe while people vote.
    std::variant<platform::file, problem> create(utc_seconds now) const;

    // Appends a piece to the uploaded backup; offset 0 starts a new one. Returns the number of bytes received so far.
    std::variant<std::uint64_t, problem> receive(std::uint64_t offset, std::string_view piece);

    // Unpacks the upload and verifies every entry. Nothing is replaced yet.
    std::variant<log::backup_content, problem> check();
    bool is_checked() const { return is_checked_; }

    // Removes the upload and the checked backup, which hold keys and ballots.
    void cancel_restore();

    // Puts the checked backup in the data folder's place, while no server has that open. The old data is kept, and its
    // new folder is returned.
    std::variant<std::filesystem::path, problem> apply(utc_seconds now);

    // Undoes `apply`, given its result.
    std::optional<problem> revert(const std::filesystem::path& old_data) const;

private:
    std::optional<problem> unpack(const std::filesystem::path& into) const;

    std::filesystem::path folder_;
    std::filesystem::path data_;
    std::optional<platform::file> upload_;
    bool is_checked_ = false;
};

}  // namespace sawt::desktop
