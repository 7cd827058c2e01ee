// What a raised hand counts as, and how many there can be. Pure.
#pragma once

#include <sawt/attendance.hpp>
#include <sawt/workshop.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <string>

namespace sawt {

// `option` is "" for an abstention.
inline nlohmann::json ballot_of_hand(const std::string& option) {
    return option.empty() ? nlohmann::json::object() : nlohmann::json{{"choice", option}};
}

// Whether the command `hands` would raise the round's ballots above `limit`.
inline bool raises_ballots_above(const act& command, const vote_round& round, std::uint64_t limit) {
    const auto earlier = round.hands.find(command.option.value_or(""));
    const std::uint64_t before = earlier == round.hands.end() ? 0 : earlier->second, now = command.count.value_or(0);
    return now > before && round.ballots_told() - before + now > limit;
}

// The people present who can have a voting card, whether or not a device has claimed it.
inline std::uint32_t card_holders_present(const workshop& state) {
    return static_cast<std::uint32_t>(std::min(count_people(state).total, state.cards().totals().valid()));
}

}  // namespace sawt
