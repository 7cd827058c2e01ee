// A number question's total that was once withheld from the public stays withheld when its answers change. Pure.
#pragma once

#include <sawt/workshop.hpp>

#include <set>
#include <string>

namespace sawt {

// The round's earlier totals that were withheld, and its present one if that is. Each is JSON.
std::set<std::string> withheld_totals_of(const workshop& state, const item_state& it, const vote_round& round);

// Call it before a command that can change the totals.
void remember_withheld_totals(const workshop& state, item_state& it);

// Marks the total as sensitive if it was withheld before, or if the round has had another one that could be published.
void mark_changed_total(const vote_round& round, outcome& counted);

}  // namespace sawt
