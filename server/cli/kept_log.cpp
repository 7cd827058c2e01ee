#include "server/cli/kept_log.hpp"

#include "server/cli/default_folder.hpp"
#include "server/cli/kept_keys.hpp"
#include "server/cli/terminal.hpp"
#include "server/log/data_folder.hpp"
#include "server/log/upgrade_copy.hpp"

#include <iostream>

namespace sawt::cli {

namespace {

// A new key would make every log that was signed with the old one look forged.
std::optional<log::open_problem> check_log_key(const std::filesystem::path& folder) {
    if (std::error_code failed; std::filesystem::exists(folder / "log-key", failed) || failed) return std::nullopt;
    const auto opened = log::open_sqlite_log(folder, log::access::read_only);
    const auto* stored = std::get_if<std::unique_ptr<log::event_log>>(&opened);
    if (stored == nullptr) return std::nullopt;
    if (const auto workshops = (*stored)->workshops(); workshops && workshops->empty()) return std::nullopt;
    return log::open_problem{"the data folder " + folder.string() +
        " is incomplete: log-key, which signs its workshops, is missing: copy it from the original folder or from a "
        "backup; if it is lost, run `sawt serve` once with --new-log-key, and publish the new log keys"};
}

std::variant<std::unique_ptr<log::event_log>, log::open_problem> open_sqlite_to_write(const std::string& folder) {
    auto copied = log::copy_before_upgrade(folder);
    if (auto* why = std::get_if<log::open_problem>(&copied)) return std::move(*why);
    if (const auto& copy = std::get<std::filesystem::path>(copied); !copy.empty())
        std::cerr << "sawt: another release wrote this data folder; a copy stays in " << one_line(copy.string())
                  << " for " << log::upgrade_copy_days << " days\n";
    return log::open_sqlite_log(folder, log::access::write);
}

}  // namespace

std::variant<log::database, log::open_problem> database_at(const std::string& address, const log_options& with) {
    if (auto why = log::check_postgres_support()) return *std::move(why);
    const auto key = log_key_in(with.data);
    if (const auto* why = std::get_if<key_problem>(&key)) return log::open_problem{why->text};
    const auto& seed = std::get<std::optional<key_seed>>(key);
    if (!seed)
        return log::open_problem{"there is no log-key in " + with.data + ": give a server's data folder with --data"};
    return log::database{address, *seed, with.one_copy};
}

std::variant<std::unique_ptr<log::event_log>, log::open_problem> open_log(const log_options& with, log::access how) {
    if (how == log::access::write)
        if (auto why = check_log_key(with.data)) return *std::move(why);
    if (with.log == "sqlite")
        return how == log::access::write ? open_sqlite_to_write(with.data) : log::open_sqlite_log(with.data, how);
    if (how == log::access::write) {
        // The desktop app shares this folder, and would take keys without a database for a loss.
        if (std::error_code failed;
            with.data == user_data_folder().string() && !std::filesystem::exists(with.data, failed))
            if (auto made = open_sqlite_to_write(with.data); std::holds_alternative<log::open_problem>(made))
                return made;
        if (auto why = log::make_folder(with.data)) return *std::move(why);
        if (const auto key = log_key_of(with.data); const auto* why = std::get_if<key_problem>(&key))
            return log::open_problem{why->text};
    }
    if (with.log == "memory") return log::make_memory_log();
    auto where = database_at(with.log, with);
    if (auto* why = std::get_if<log::open_problem>(&where)) return std::move(*why);
    return log::open_postgres_log(std::get<log::database>(where), how);
}

}  // namespace sawt::cli
