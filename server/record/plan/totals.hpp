// The plan's totals of money and projects, and the list of what its projects lack. Pure functions.
#pragma once

#include <sawt/plan.hpp>

namespace sawt::planning {

void add_totals(strategy_plan& plan);
void add_project_gaps(strategy_plan& plan, const workshop& state);

}  // namespace sawt::planning
