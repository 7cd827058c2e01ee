// Which votes each document includes. One table by role decides it. Pure.
#pragma once

#include "server/export/content/minutes.hpp"

#include <cstdint>

namespace sawt::exporting::content {

enum class document_kind : std::uint8_t { minutes, strategy, strategy_slides };

enum class coverage : std::uint8_t {
    omitted,
    listed,  // a row in the table of votes
    section  // and its chart
};

// Whether the plan has objectives.
bool has_strategy(const minutes& told);

coverage coverage_of(const minutes& told, const decision& vote, document_kind document);

// For the official round, and for an open round with ballots.
bool has_slide(const minutes& told, const decision& vote);

// Whether a summary lists the vote. It leaves out runoffs and replaced votes, which are stated with the vote that
// counts, and the polls of a meeting that has held a vote to decide something.
bool is_in_summary(const minutes& told, const decision& vote);

// Whether there is anything to sign: a motion or a selection was put to the vote, or the plan has objectives.
bool has_decisions(const minutes& told);

// False if the workshop held only anonymous polls. Its documents then have no check codes and no annex on them.
bool has_check_codes(const minutes& told);

}  // namespace sawt::exporting::content
