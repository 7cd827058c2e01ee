#include "server/downloads/log_replay.hpp"

#include "server/disclosure/rules.hpp"
#include "server/log/advice.hpp"

#include <limits>

namespace sawt::hall {

boost::system::error_code replay_first(const log::event_log& from, const std::string& code, std::uint64_t entries,
    exporting::chronicle& into, progress_meter* progress) {
    bool is_valid = true;
    const auto read = from.follow(code, 1, entries, [&](log::stored_entry&& one) {
        is_valid = is_valid && into.add(one.line, one.leaf);
        if (progress != nullptr) progress->step();
    });
    if (!read) return read.error();
    if (into.needs_newer_version()) return log::needs_newer_version();
    return is_valid ? boost::system::error_code() : make_error_code(boost::system::errc::illegal_byte_sequence);
}

boost::system::error_code replay_all(
    const log::event_log& from, const std::string& code, exporting::chronicle& into, progress_meter* progress) {
    return replay_first(from, code, std::numeric_limits<std::int64_t>::max(), into, progress);
}

boost::system::error_code replay_public(
    const log::event_log& from, const std::string& code, exporting::chronicle& into, progress_meter* progress) {
    if (const auto failed = replay_all(from, code, into, progress)) return failed;
    const entry_number last_public = disclosure::last_exported_entry(into.state());
    if (last_public == into.state().last()) return {};
    into = exporting::chronicle();
    into.end_early();
    return replay_first(from, code, last_public, into, progress);
}

}  // namespace sawt::hall
