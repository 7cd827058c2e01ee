// The file `workshop-index` in the data folder: what the lists of workshops and projects need to know about finished
// ones, so that the server can start without replaying their logs. It is a cache. If it is missing, damaged or out of
// date, the logs are replayed instead.
#pragma once

#include "server/hall/room_host.hpp"

#include <filesystem>
#include <map>
#include <string>

namespace sawt::hall {

struct workshop_summary {
    entry_number last = 0;  // the summary is valid while this is the newest entry
    room_host::label label;
    std::string agenda_digest;  // see prepared::digest
    std::shared_ptr<const project_lists> projects;

    // The rest follows from the log.
    friend bool operator==(const workshop_summary& a, const workshop_summary& b) { return a.last == b.last; }
};

using workshop_index = std::map<std::string, workshop_summary>;  // by code

// People have joined, and nothing happens without a client: no vote is open or being decrypted.
bool is_finished(const workshop& state);

workshop_index read_workshop_index(const std::filesystem::path& folder);

// A failure is ignored: the next start is slower, and nothing is lost.
void write_workshop_index(const std::filesystem::path& folder, const workshop_index& index);

}  // namespace sawt::hall
