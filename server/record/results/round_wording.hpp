// What an edit changed in a vote's texts, and the wording that the voters of a round saw. Pure; safe on any thread.
#pragma once

#include <sawt/workshop.hpp>

#include <string>
#include <vector>

namespace sawt {

struct replaced_wording {
    std::string before, after;
    bool is_translation;
};

// A translation that was only added replaces no wording.
std::vector<replaced_wording> replaced_wordings(const amendment& edit, const std::string& first_language);

// The vote with its title and options as they were when the round closed. Later corrections of spelling and of
// translations apply. Unless the vote is a motion, so does any edit of the official round that the facilitator did
// not call a change of meaning.
item vote_as_worded_in(const workshop& state, const item_state& vote, const vote_round& round);

}  // namespace sawt
