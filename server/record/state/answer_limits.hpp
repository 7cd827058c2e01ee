// The command `limit`, which excludes typing errors from a closed number question. It names a range and no ballot, so
// it works in a secret vote too. Pure functions.
#pragma once

#include <sawt/workshop.hpp>

namespace sawt {

std::optional<refusal> check_limits(const act& command, const item_state& it, std::uint64_t group_limit);

// The round's turnout if it had these limits, which must be valid.
turnout turnout_within(const answer_limits& limits, const item& vote, const vote_round& round);

// Counts the round again. The limits must be empty or have passed check_limits.
void apply_limits(const answer_limits& limits, const item& vote, vote_round& round);

}  // namespace sawt
