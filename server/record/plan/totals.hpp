// The plan's totals of money and projects, and the list of what its projects lack. Pure functions.
#pragma once

#include <sawt/plan.hpp>

namespace sawt::planning {

void add_totals(strategy_plan& plan);

// Bases what is still needed on the estimates alone, so that it does not reveal any spending.
void ignore_spending(strategy_plan& plan);

void add_project_gaps(strategy_plan& plan, const workshop& state);

}  // namespace sawt::planning
