// What a reader needs to know beside a vote's result, in order not to misread it. Pure.
#pragma once

#include "server/export/minutes.hpp"
#include "server/export/voice.hpp"

#include <string>
#include <vector>

namespace sawt::exporting {

// The text under the title of a motion or a budget, which may hold conditions. "" for other votes.
std::string decision_note(const voice& in, const decision& of);

// More ballots than eligible voters, cards that changed under a quorum, a budget that has the last word, or a winner by
// the order of the options.
std::vector<std::string> count_cautions(const voice& in, const minutes& told, const decision& of);

// Those, after each change to a wording that voters had read.
std::vector<std::string> vote_cautions(const voice& in, const minutes& told, const decision& of);

// For tables and slides, which have no history: all of the above in short, and whether the vote was reopened or
// repeated.
std::vector<std::string> brief_notes(const voice& in, const minutes& told, const decision& of);

}  // namespace sawt::exporting
