// Imports a workshop file into a running server.
#include "server/hall/hall.hpp"

#include <limits>

namespace sawt::hall {

namespace {

// What a shared log would tell a node of the import.
boost::system::result<log::news> news_of(const log::event_log& from, const transfer::import_result& imported) {
    log::news heard{imported.code};
    const auto records = from.workshops();
    if (!records) return records.error();
    for (const log::workshop_record& one : *records)
        if (one.code == imported.code) heard.secrets = one.secrets;
    if (imported.after == 0) return heard;  // a new room reads the log itself
    const auto read = from.follow(
        imported.code, imported.after + 1, std::numeric_limits<std::int64_t>::max(), [&](log::stored_entry&& one) {
            entry added = std::get<entry>(read_entry(one.line));
            heard.entries.push_back({{one.number, one.leaf}, false, added.at, log::keyed(std::move(added.what))});
        });
    if (!read) return read.error();
    return heard;
}

}  // namespace

std::variant<transfer::import_result, transfer::file_problem> hall::import_file(
    const transfer::checked_file& file, bool as_copy) {
    std::variant<transfer::import_result, transfer::file_problem> outcome = transfer::file_problem{"file-try-again"};
    writer_.run([&] {
        outcome = transfer::import_file(log_, file, {as_copy, deleted_codes_, now_ms() / 1000});
        const auto* imported = std::get_if<transfer::import_result>(&outcome);
        if (imported == nullptr || imported->outcome == transfer::import_outcome::unchanged) return;
        images_.forget(imported->code);
        if (log_.shared() != nullptr) return;  // it has told the news
        if (auto heard = news_of(log_, *imported)) return take_news(*std::move(heard));
        if (const auto behind = find(imported->code)) behind->shut_down("workshop-stopped");
    });
    return outcome;
}

}  // namespace sawt::hall
