// The command `check_in`, which copies the ticks of the participant list into the log. It has card numbers, and no
// names. Pure.
#pragma once

#include <sawt/cards.hpp>

#include <optional>
#include <set>

namespace sawt {

struct check_in_changes {
    std::vector<std::uint32_t> checked, unchecked;
};

// Nothing if the command is malformed, or names a card that was not issued.
std::optional<check_in_changes> read_check_in(const act& command, const card_registry& cards);

// The command after which exactly these cards are checked in; nothing if they already are.
std::optional<act> check_in_command(const card_registry& cards, const std::set<std::uint32_t>& checked);

}  // namespace sawt
