// What the one-page result says: which vote it is about, and what a reader must know of the other rounds and votes.
// Names are between isolates. Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"

#include <string>
#include <vector>

namespace sawt::exporting::content {

// The workshop's only vote, or null if it has held none or several. Runoffs do not count. Annulled votes, side
// questions and closed votes without ballots count only if there is no other vote.
const decision* single_vote(const minutes& told);

// One line for each runoff of `vote`, each of its other rounds, and each other vote that was held.
std::vector<std::string> related_vote_lines(const voice& in, const minutes& told, const decision& vote);

}  // namespace sawt::exporting::content
