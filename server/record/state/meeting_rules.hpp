// How a vote follows the members, quorum and secrecy of its meeting. Only the state machine applies these rules;
// everything else reads the result from the item and from each round's ballot box. Pure.
#pragma once

#include <sawt/workshop.hpp>

namespace sawt {

// A secret ballot has no group, so the groups of a meeting with secret decisions cannot have weights.
bool has_secrecy_with_weights(const agenda& plan);

// The vote's parameters as JSON text, with the members and quorum of this round.
std::string params_in_round(const item& vote, const vote_round& round);

// A copy of the vote that states them as its own.
item vote_in_round(const item& vote, const vote_round& round);

}  // namespace sawt
