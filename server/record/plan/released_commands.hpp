// Adapts the commands `plan` and `project` to the register, and keeps the fields that `plan` knows. Pure functions.
#pragma once

#include "server/record/plan/fields.hpp"

#include <sawt/workshop.hpp>

namespace sawt::planning {

// The target by which `plan` names a subject.
std::string released_target(const std::string& subject);

// Call after a field has changed.
void update_released_fields(plan_register& all, const field_address& changed, entry_number entry);

std::optional<refusal> check_released_plan(const workshop& state, const act& command);

// The commands must have passed their checks. `all` is the register of `state`.
void apply_released_plan(const workshop& state, plan_register& all, const act& command, const change_source& source);
void apply_released_project(
    const workshop& state, plan_register& all, item_state& it, const act& command, const change_source& source);

// Of the project that is now at this position, such as "3-1".
std::vector<project_update> timeline_at_position(
    const workshop& state, const item_state& it, const vote_round& round, const std::string& position);

// The round's edits, with the updates that were recorded in Plan too.
project_edits edits_with_updates(const workshop& state, const item_state& it, const vote_round& round);

}  // namespace sawt::planning
