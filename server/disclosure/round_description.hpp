// Which round of a vote counts, and what screens may say of a round. Pages and documents put this into words, and
// choose no round themselves. Pure.
#pragma once

#include <sawt/workshop.hpp>

namespace sawt::disclosure {

// None of it depends on which options the ballots chose.
struct round_description {
    round_number number = 1;
    bool is_current = false;  // see item_state::current
    bool is_official = false;
    bool has_totals = false;   // it is closed with ballots, and they can be counted
    bool is_public = false;    // the room may see its result
    bool is_numbered = false;  // screens name it, because the vote has another round that counts
};

round_description describe_round(const item_state& vote, const vote_round& round);

// An annulled round that was set aside for a later one. A phone tells its owner if their ballot was in it.
struct earlier_round {
    std::string item;
    round_number round = 0;
    bool has_same_question = false;
    std::vector<std::string> added_options{};  // the ids that the later round has in addition
};

std::vector<earlier_round> earlier_rounds(const workshop& state, const item_state& vote, const vote_round& round);

// The round that documents report for a vote. It is the current round, except that the official result remains until a
// later round closes, and an annulled one until a later round opens.
const vote_round& reported_round(const item_state& vote);

// The earlier round that may be drawn beside this one, which shows `ballots` ballots; null if there is none.
const vote_round* comparable_round(const item_state& vote, const vote_round& round, std::uint64_t ballots);

}  // namespace sawt::disclosure
