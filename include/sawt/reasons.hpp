// Reasons for and against the options of a vote. They are the written responses of another item, which is a secret
// vote with the parameter `reasons`, so nothing links them to a ballot or a group. Every page and export that quotes
// them gets them here. Pure functions; safe on any thread.
#pragma once

#include <sawt/workshop.hpp>

#include <optional>
#include <string>
#include <vector>

namespace sawt {

inline bool asks_for_reasons(const item& vote) { return vote.role == item_role::reasons; }

struct reasons_request {
    std::string vote;
    std::vector<std::string> options;  // empty for all that the vote has
};

// Nothing for an item that does not ask for reasons.
std::optional<reasons_request> reasons_request_of(const item& vote);

struct quoted_reason {
    std::string text;
    std::uint64_t count = 0;  // how often it was written, with those that were merged into it
};

// The lists begin with the most frequent, and have nothing that was hidden.
struct option_reasons {
    std::string option;
    local_text text;  // empty if the vote no longer has this option
    std::vector<quoted_reason> in_favour{}, against{};

    bool empty() const { return in_favour.empty() && against.empty(); }
};

// The options that the item asks about, without reasons. None if their vote is gone, or is an election.
std::vector<option_reasons> options_asked_about(const workshop& state, const item& request);

// The same with the reasons of one round.
std::vector<option_reasons> reasons_in(const workshop& state, const item_state& request, const vote_round& round);

// The options of a vote that have reasons, from the official round of each item that asked for them.
std::vector<option_reasons> reasons_about(const workshop& state, std::string_view vote, bool only_revealed);

// The items whose views show something of this one: the vote that reasons are about, and the reverse.
std::vector<std::string> items_linked_by_reasons(const workshop& state, std::string_view id);

}  // namespace sawt
