#include "server/cli/kept_log.hpp"

#include "server/cli/kept_keys.hpp"
#include "server/log/data_folder.hpp"

namespace sawt::cli {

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
    if (with.log == "sqlite") return log::open_sqlite_log(with.data, how);
    if (how == log::access::write) {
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
