// How far a workshop has come, for the list of workshops. Pure.
#pragma once

#include <sawt/workshop.hpp>

#include <cstdint>
#include <string_view>

namespace sawt::hall {

struct workshop_activity {
    std::uint64_t participants = 0;
    utc_seconds held_at = 0;        // when the first round that has ballots was opened; 0 if none has
    utc_seconds last_close_at = 0;  // of those rounds
    bool has_open_vote = false;
    bool has_waiting_vote = false;
    bool has_group_work = false;  // that has ended, or another source of projects

    friend bool operator==(const workshop_activity&, const workshop_activity&) = default;
};

workshop_activity activity_of(const workshop& state);

// "draft", "running" or "held". A workshop with votes left counts as running during a break of up to three hours.
std::string_view state_name(const workshop_activity& activity, bool is_archived, utc_seconds now);

}  // namespace sawt::hall
