// Compares a project's progress with its deadline. Pure functions.
#pragma once

#include "server/record/plan/reader.hpp"

#include <sawt/plan.hpp>

namespace sawt::planning {

// Sets `completion` and `is_spending_final`. The project must already have its status and its approved deadline.
void add_completion(plan_project& project, const plan_register& all, const register_reader& at);

}  // namespace sawt::planning
