// What changed the results of a workshop, in sentences. Names stand between isolates (html.hpp). Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sawt::exporting {

struct history_line {
    const decision* vote;   // the round that speaks for it; a runoff is told with the vote whose tie it was held for
    std::string_view kind;  // as in `data-event` of the report
    entry_number entry = 0;
    utc_seconds at = 0;
    std::string text;
    std::string outcome{};  // only in the last line about a vote: what it adopts now
};

// In order. The lines point into `told`.
std::vector<history_line> history_of(const voice& in, const minutes& told);

// For the history of a vote: the ballots of each annulled round, and in formal minutes its figures.
std::vector<std::string> annulled_round_lines(const voice& in, const minutes& told, const decision& of);

// What belongs beside a vote's chart: the runoffs that settled its tie, or each round of a repeated poll.
std::vector<std::string> related_results(
    const voice& in, const minutes& told, const std::vector<history_line>& history, const decision& of);

}  // namespace sawt::exporting
