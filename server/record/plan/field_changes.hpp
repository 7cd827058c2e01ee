// Checks changes against the register's limits and other people's edits, and turns a move into changes. Pure functions.
#pragma once

#include "server/record/plan/register_request.hpp"

namespace sawt::planning {

// `base` is the last entry that the sender had seen.
std::optional<refusal> check_changes(
    const plan_register& all, const std::vector<field_change>& changes, entry_number base);

std::vector<field_change> changes_for_move(const plan_register& all, const move_request& move);

}  // namespace sawt::planning
