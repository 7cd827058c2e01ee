// The members that the plan message and the list of projects share. Pure functions.
#pragma once

#include <sawt/plan.hpp>

namespace sawt {

nlohmann::json cost_json(const cost_band& cost);

nlohmann::json completion_json(const completion_record& completion);

// A project, with its values as the plan message has them. Other layouts start from this.
nlohmann::json project_json(const plan_project& project, bool with_names = false);

// Adds the plan's version and total.
void add_register_members(nlohmann::json& to, const strategy_plan& plan);

}  // namespace sawt
