// The role of an item decides what it contributes to the plan and the documents. Its wording, secrecy, seats and timing
// imply nothing, unless it has no recorded role. Pure functions; safe on any thread.
#pragma once

#include <sawt/workshop.hpp>

#include <optional>
#include <string_view>
#include <vector>

namespace sawt {

std::string_view to_text(item_role role);
std::optional<item_role> role_named(std::string_view name);

// The recorded role of a vote, or else the assumed one. A runoff has the role of the vote whose tie it settles.
item_role role_of(const workshop& state, const item_state& vote);

// What a vote needs for this role and lacks, as in "needs a budget method"; empty if the role fits.
std::string_view role_mismatch(const item& vote, item_role role);

// The roles that the `role` command accepts for this vote. A correction never changes how it is counted.
std::vector<item_role> possible_roles(const item& vote);

}  // namespace sawt
