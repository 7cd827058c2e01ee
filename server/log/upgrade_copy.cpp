#include "server/log/upgrade_copy.hpp"

#include "server/log/backup.hpp"
#include "server/log/data_folder.hpp"
#include "server/log/sqlite_file.hpp"

#include <sawt/log_format.hpp>

#include <algorithm>
#include <chrono>
#include <fstream>
#include <string>
#include <utility>
#include <vector>

namespace sawt::log {

namespace {

namespace fs = std::filesystem;

constexpr const char* upgrade_copy_name = "before-upgrade";

std::string recorded_formats(const fs::path& folder) {
    std::ifstream file(folder / formats_file);
    std::string line;
    std::getline(file, line);
    return line;
}

bool has_expired(const fs::path& copy) {
    std::error_code failed;
    const auto made = fs::last_write_time(log_file(copy), failed);
    return !failed && fs::file_time_type::clock::now() - made > std::chrono::days(upgrade_copy_days);
}

// Includes copies that a crash left unfinished.
void remove_upgrade_copies(const fs::path& folder) {
    std::error_code ignored;
    std::vector<fs::path> copies;
    for (const fs::directory_entry& one : fs::directory_iterator(folder, ignored))
        if (const std::string name = one.path().filename().string();
            name == upgrade_copy_name || name.starts_with(std::string(upgrade_copy_name) + ".unfinished-"))
            copies.push_back(one.path());
    for (const fs::path& one : copies) fs::remove_all(one, ignored);
}

bool has_workshop(const fs::path& copy, const std::string& code) {
    const auto opened = open_sqlite_log(copy, access::read_only);
    const auto* stored = std::get_if<std::unique_ptr<event_log>>(&opened);
    if (stored == nullptr) return false;
    const auto workshops = (*stored)->workshops();
    return workshops && std::ranges::contains(*workshops, code, &workshop_record::code);
}

}  // namespace

void remove_upgrade_copy_with(const fs::path& folder, const std::string& workshop) {
    if (has_workshop(folder / upgrade_copy_name, workshop)) remove_upgrade_copies(folder);
}

std::variant<fs::path, open_problem> copy_before_upgrade(const fs::path& data_folder) {
    std::error_code failed;
    fs::path folder = fs::absolute(data_folder, failed).lexically_normal();
    if (!folder.has_filename()) folder = folder.parent_path();
    if (auto why = make_folder(folder)) return *std::move(why);
    folder_lock lock;
    if (auto why = lock.take(folder)) return *std::move(why);

    const fs::path copy = folder / upgrade_copy_name;
    const std::string formats = "sqlite " + std::to_string(sqlite_format) + ", log " + std::to_string(log_format_max);
    if (recorded_formats(folder) == formats) {
        if (has_expired(copy)) remove_upgrade_copies(folder);
        return fs::path();
    }
    const auto bytes = fs::file_size(log_file(folder), failed);
    const bool has_database = failed ? failed != std::errc::no_such_file_or_directory : bytes > 0;
    if (has_database) {
        if (sqlite::connection database; auto why = open_to_read(database, log_file(folder))) return *std::move(why);
        remove_upgrade_copies(folder);
        if (auto why = copy_folder(folder, copy))
            return open_problem{"the data folder cannot be copied before the upgrade: " + why->text};
    } else if (fs::exists(admin_key_file(folder), failed)) {
        return fs::path();  // the database is lost, and may be put back
    }
    if (auto why = write_private_file(folder / formats_file, formats + "\n")) return *std::move(why);
    return has_database ? copy : fs::path();
}

}  // namespace sawt::log
