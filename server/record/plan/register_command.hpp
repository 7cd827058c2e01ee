// The command `register` (docs/plan-register.md). Pure functions.
#pragma once

#include <sawt/workshop.hpp>

namespace sawt::planning {

std::optional<refusal> check_register_command(const workshop& state, const act& command);

// Refuses dates that have not begun in any time zone, and decisions that a client wrote itself. Replay does not ask
// this, because it has neither a clock nor the review's log.
std::optional<refusal> check_register_on_arrival(const act& command, utc_seconds now);

// Returns the command's `set`, in which a version or report now names the rules that it follows.
std::string with_reporting_rules(const std::string& set);

// The command must have passed its check. `all` is the register of `state`.
void apply_register_command(const workshop& state, plan_register& all, const act& command, change_source source);

// After a reset, the versions and reports of the test no longer count.
void withdraw_all(plan_register& all, const plan_withdrawal& withdrawal);

}  // namespace sawt::planning
