#include "server/cli/commands.hpp"
#include "server/cli/folder_checks.hpp"
#include "server/cli/kept_log.hpp"
#include "server/cli/terminal.hpp"

#include "server/log/backup.hpp"
#include "server/log/deleted_codes.hpp"

#include <iostream>

namespace sawt::cli {

namespace {

std::variant<log::backup_content, log::open_problem> copied(const backup_options& with) {
    if (!log::is_database(with.log) && !log::is_database(with.to)) return log::back_up(with.data, with.to);
    // A folder that moves into a database is locked meanwhile: a server on it would part the two logs.
    const auto to = database_at(with.to, with);
    if (const auto* why = std::get_if<log::open_problem>(&to)) return *why;
    const auto opened = open_log(with, log::is_database(with.log) ? log::access::read_only : log::access::write);
    if (const auto* why = std::get_if<log::open_problem>(&opened)) return *why;
    const log::event_log& from = *std::get<std::unique_ptr<log::event_log>>(opened);
    return log::is_database(with.to) ? log::back_up(from, std::get<log::database>(to))
                                     : log::back_up(from, with.data, with.to);
}

}  // namespace

int back_up(const backup_options& with) {
    const auto made = copied(with);
    if (const auto* why = std::get_if<log::open_problem>(&made)) return fail(1, why->text);
    const auto& content = std::get<log::backup_content>(made);
    std::cout << with.to << " holds " << content.workshops << (content.workshops == 1 ? " workshop" : " workshops")
              << ", " << content.entries << " entries, ";
    if (content.images > 0) std::cout << content.images << (content.images == 1 ? " image, " : " images, ");
    std::cout << "all verified";
    if (log::is_database(with.to)) {
        std::cout << ". Give each node the files " << (log::deleted_codes(with.data).empty() ? "" : "deleted-codes, ")
                  << "log-key and admin-key of " << with.data << ", and --log " << with.to << "\n";
        return 0;
    }
    std::cout << ", and the keys. To restore it: sawt serve --data " << with.to << "\n";
    if (const auto warning = check_key_permissions(with.to))
        std::cerr << "sawt: warning: " << one_line(*warning) << '\n';
    return 0;
}

}  // namespace sawt::cli
