// Replays a workshop's stored log for a download. All functions block, and step `progress` once for each entry.
#pragma once

#include "server/downloads/progress.hpp"
#include "server/export/content/chronicle.hpp"
#include "server/log/event_log.hpp"

namespace sawt::hall {

boost::system::error_code replay_first(const log::event_log& from, const std::string& code, std::uint64_t entries,
    exporting::chronicle& into, progress_meter* progress = nullptr);

boost::system::error_code replay_all(const log::event_log& from, const std::string& code, exporting::chronicle& into,
    progress_meter* progress = nullptr);

// Stops before the opening of a secret vote that is still open, so that nobody can tell how it stands.
boost::system::error_code replay_public(const log::event_log& from, const std::string& code, exporting::chronicle& into,
    progress_meter* progress = nullptr);

}  // namespace sawt::hall
