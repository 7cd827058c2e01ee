// Compares two plans, and finds the changes behind each difference. Pure functions.
#pragma once

#include "server/record/plan/reader.hpp"

#include <sawt/plan.hpp>

namespace sawt::planning {

// `at` is the reader that made `after`. The result is in the order of the plan.
std::vector<plan_difference> differences_between(const strategy_plan& before, const strategy_plan& after,
    const plan_register& all, const register_reader& at, bool compares_progress);

// Calls `visit` with the id and the details of the strategy, each objective and each project.
template <class Plan, class Visit> void for_each_subject(Plan& plan, Visit visit) {
    visit(std::string(strategy_subject), plan.added.goal);
    for (auto& objective : plan.objectives) {
        visit(content_target(objective), objective.details);
        for (auto& project : objective.projects) visit(project.subject, project.details);
    }
}

// The indicator or target with this id, or null.
template <class Rows> auto* with_id(Rows& rows, const std::string& id) {
    for (auto& one : rows)
        if (one.id == id) return &one;
    return static_cast<decltype(rows.data())>(nullptr);
}

}  // namespace sawt::planning
