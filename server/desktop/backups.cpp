#include "server/desktop/backups.hpp"

#include "server/zip/zip_output.hpp"
#include "server/zip/zip_reader.hpp"
#include "server/log/advice.hpp"
#include "server/log/data_folder.hpp"
#include "server/platform/rename.hpp"

#include <algorithm>
#include <fstream>
#include <vector>

namespace sawt::desktop {

namespace {

namespace fs = std::filesystem;

constexpr const char* copy_name = "backup-in-progress";
constexpr const char* upload_name = "restore-upload.zip";
constexpr const char* unpacked_name = "restore-unpacked";
constexpr const char* checked_name = "restore-checked";

// A data folder that somebody zipped by hand may have its newest ballots in SQLite's write-ahead log.
std::vector<std::string> backup_file_names() {
    std::vector<std::string> names{"sawt.db", "sawt.db-wal"};
    names.insert(names.end(), log::state_files.begin(), log::state_files.end());
    return names;
}

void discard(const fs::path& work) {
    std::error_code ignored;
    fs::remove_all(work, ignored);
}

std::optional<problem> move_folder(const fs::path& from, const fs::path& to) {
    if (const auto failed = platform::rename(from, to))
        return problem{"cannot move " + from.string() + " to " + to.string() + ": " + failed.message()};
    return log::sync_names(to.parent_path());
}

std::variant<platform::file, problem> zip_folder(const fs::path& folder, utc_seconds now) {
    const auto cannot = [](boost::system::error_code why) {
        return problem{log::sentence("cannot write the backup", why)};
    };
    hall::zip_output archive({.modified = now, .is_private = true});
    for (const std::string& name : backup_file_names()) {
        if (std::error_code failed; !fs::exists(folder / name, failed) && !failed) continue;
        auto file = platform::file::open(folder / name, platform::file::mode::open_or_create);
        if (const auto failed = file ? file->measure() : file.error()) return cannot(failed);
        archive.add("sawt-backup/" + name, *file);
    }
    auto zipped = std::move(archive).finish();
    if (!zipped) return cannot(zipped.error());
    return std::move(*zipped);
}

}  // namespace

backups::backups(fs::path app_folder, fs::path data_folder)
    : folder_(std::move(app_folder)), data_(std::move(data_folder)) {}

void backups::recover() {
    std::error_code failed;
    if (!fs::exists(data_, failed) && fs::exists(folder_ / checked_name, failed))
        if (move_folder(folder_ / checked_name, data_)) return;
    for (const char* name : {copy_name, upload_name, unpacked_name, checked_name}) discard(folder_ / name);
}

std::variant<platform::file, problem> backups::create(utc_seconds now) const {
    const fs::path copy = folder_ / copy_name;
    discard(copy);
    auto made = log::back_up(data_, copy);
    if (auto* why = std::get_if<problem>(&made)) return std::move(*why);
    auto zipped = zip_folder(copy, now);
    discard(copy);
    return zipped;
}

std::variant<std::uint64_t, problem> backups::receive(std::uint64_t offset, std::string_view piece) {
    is_checked_ = false;
    if (offset == 0) {
        cancel_restore();
        auto file = platform::file::open(folder_ / upload_name, platform::file::mode::overwrite);
        if (!file) return problem{log::sentence("cannot save the upload", file.error())};
        upload_.emplace(std::move(*file));
    }
    if (!upload_ || upload_->size() != offset) return problem{"a part of the upload is missing; start again"};
    upload_->write(piece);
    if (const auto failed = upload_->finish()) return problem{log::sentence("cannot save the upload", failed)};
    return upload_->size();
}

std::optional<problem> backups::unpack(const fs::path& into) const {
    if (auto why = log::make_folder(into)) return why;
    for (const std::string& name : backup_file_names()) {
        auto file = platform::file::open(into / name, platform::file::mode::create_new);
        if (!file) return problem{log::sentence("cannot unpack the backup", file.error())};
        std::ifstream archive(folder_ / upload_name, std::ios::binary);
        const auto why = hall::read_zip_member(archive, true, name, [&](std::string_view piece) {
            file->write(piece);
            return !file->finish();
        });
        if (const auto failed = file->finish()) return problem{log::sentence("cannot unpack the backup", failed)};
        const bool is_required = name == "sawt.db" || name == "log-key";
        if (why && (is_required || !why->is_missing)) return problem{"this file " + why->text};
    }
    for (const std::string& name : backup_file_names())
        if (std::error_code failed; name != "sawt.db" && fs::is_empty(into / name, failed)) discard(into / name);
    return std::nullopt;
}

std::variant<log::backup_content, problem> backups::check() {
    if (!upload_) return problem{"no backup was uploaded"};
    upload_.reset();
    const fs::path unpacked = folder_ / unpacked_name;
    const fs::path checked = folder_ / checked_name;
    discard(unpacked);
    discard(checked);
    std::variant<log::backup_content, problem> result;
    if (auto why = unpack(unpacked)) {
        result = *std::move(why);
    } else {
        // The open start page has the current admin key, and must still work afterwards.
        std::error_code failed;
        discard(log::admin_key_file(unpacked));
        fs::copy_file(log::admin_key_file(data_), log::admin_key_file(unpacked), failed);
        result = failed ? problem{"cannot copy the admin key: " + failed.message()} : log::back_up(unpacked, checked);
    }
    discard(unpacked);
    discard(folder_ / upload_name);
    is_checked_ = std::holds_alternative<log::backup_content>(result);
    return result;
}

void backups::cancel_restore() {
    is_checked_ = false;
    upload_.reset();
    discard(folder_ / upload_name);
    // Without a data folder a restore has stopped halfway, and recover() needs the checked backup to complete it.
    if (std::error_code failed; fs::exists(data_, failed)) discard(folder_ / checked_name);
}

std::variant<fs::path, problem> backups::apply(utc_seconds now) {
    if (!std::exchange(is_checked_, false)) return problem{"no backup was checked"};
    std::string name = "before-restore-" + to_iso(now);
    std::erase(name, ':');  // Windows allows none in a name
    for (std::error_code failed; fs::exists(folder_ / name, failed);) name += '+';
    fs::path old_data = folder_ / name;
    if (auto why = move_folder(data_, old_data)) return *std::move(why);
    if (auto why = move_folder(folder_ / checked_name, data_)) return revert(old_data).value_or(*why);
    return old_data;
}

std::optional<problem> backups::revert(const fs::path& old_data) const {
    discard(data_);
    return move_folder(old_data, data_);
}

}  // namespace sawt::desktop
