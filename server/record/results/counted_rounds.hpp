// Separates the rounds that count from the history of corrected slips. Dates, attendance and round labels come from the
// former. Pure functions; safe on any thread.
#pragma once

#include <sawt/workshop.hpp>

#include <vector>

namespace sawt {

struct round_of_vote {
    const item_state* vote;
    const vote_round* round;
};

// The round is not annulled, and it is open or has received something.
bool counts(const vote_round& round);

// In agenda order. If no round counts, these are all the rounds that have opened.
std::vector<round_of_vote> counted_rounds(const workshop& state);

// The annulled rounds with ballots that were set aside for this round, including those of the votes that it replaces.
// Empty unless the round is the latest or the official one, and is not annulled itself.
std::vector<round_of_vote> discarded_rounds(const workshop& state, const item_state& vote, const vote_round& round);

// Whether readers need the round's number, because another round of the vote counts or is waiting.
bool needs_round_number(const item_state& vote, const vote_round& round);

// From the first opening of a counted round to the last close. Both are 0 until a vote has opened.
struct meeting_times {
    utc_seconds began = 0, ended = 0;
};

meeting_times meeting_times_of(const workshop& state);

}  // namespace sawt
