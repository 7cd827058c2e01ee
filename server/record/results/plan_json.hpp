// The members that the plan message and the list of projects share. Pure functions.
#pragma once

#include <sawt/plan.hpp>

namespace sawt {

nlohmann::json cost_json(const cost_band& cost);

// These add what the register says about a project, and about the plan's version and total.
void add_register_members(nlohmann::json& to, const plan_project& project);
void add_register_members(nlohmann::json& to, const strategy_plan& plan);

}  // namespace sawt
