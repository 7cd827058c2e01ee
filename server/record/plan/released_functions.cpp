// Public functions of 0.6 that work on a caller's own fields or plan. The server uses plan_at instead.
#include <sawt/plan_content.hpp>

#include "server/record/plan/details.hpp"
#include "server/record/plan/released_commands.hpp"
#include "server/record/plan/project_list.hpp"

#include <sawt/plan.hpp>

#include <algorithm>

namespace sawt {

bool strategy_details::includes(std::string_view chapter, bool by_default) const {
    const auto found = chapters.find(chapter);
    return found == chapters.end() ? by_default : found->second;
}

plan_details details_of(const plan_fields& fields, std::string_view target) {
    const plan_register all = planning::register_of(fields, std::string(target) + ":");
    return all.subjects.empty() ? plan_details() : planning::read_details(all.subjects.begin()->second, {}, {});
}

strategy_details strategy_details_of(const plan_fields& fields) {
    return planning::read_strategy(planning::register_of(fields, ""), {}, {});
}

std::string content_target(const plan_objective& of) {
    // The option of a theme that no vote adopted is "table-" and an id, which may be too long for one id.
    return of.item.empty() && of.option.starts_with("table-")
        ? "objective/_table/" + of.option.substr(6)
        : "objective/" + (of.item.empty() ? "_" : of.item) + "/" + of.option;
}

std::string content_target(const plan_project& of) {
    if (!of.subject.empty()) return planning::released_target(of.subject);
    return "project/" + of.item + "/" + std::to_string(of.round) + "/" + of.id;
}

strategy_plan with_content(strategy_plan plan, const plan_fields& fields) {
    plan.added = strategy_details_of(fields);
    for (plan_objective& objective : plan.objectives) {
        if (!objective.annulled.empty()) continue;
        objective.details = details_of(fields, content_target(objective));
        for (plan_project& one : objective.projects) {
            if (!one.is_planned) continue;
            one.details = details_of(fields, content_target(one));
            auto& indicators = one.details.indicators;
            const auto is_first = [](const plan_indicator& each) { return each.id == first_indicator_id; };
            if (!one.sign.empty() && std::none_of(indicators.begin(), indicators.end(), is_first))
                indicators.insert(indicators.begin(), {std::string(first_indicator_id)});
        }
    }
    return plan;
}

strategy_plan as_of(strategy_plan plan, std::string_view month, utc_seconds end) {
    const auto cut = [&](plan_details& details) {
        for (plan_indicator& one : details.indicators) {
            std::erase_if(one.readings, [&](const indicator_reading& each) { return each.month > month; });
            if (std::erase_if(
                    one.records, [&](const indicator_record& each) { return each.date.substr(0, 7) > month; }) > 0)
                planning::set_records(one, one.records);
        }
    };
    cut(plan.added.goal);
    for_each_priority(plan, [&](plan_objective& priority) {
        cut(priority.details);
        for (plan_project& one : priority.projects) {
            cut(one.details);
            std::erase_if(one.timeline, [&](const project_update& each) { return each.at >= end; });
            std::erase_if(one.spending, [&](const spending_record& each) { return each.at >= end; });
            one.spent = one.spending.empty() ? std::nullopt : one.spending.back().spent;
        }
    });
    return plan;
}

strategy_plan without_progress(strategy_plan plan) {
    plan = as_of(std::move(plan), "", std::numeric_limits<utc_seconds>::max());
    plan.is_tracked = false;
    plan.dropped_projects = 0;
    plan.remaining_cost.reset();
    for_each_priority(plan, [](plan_objective& priority) {
        for (plan_project& one : priority.projects) {
            one.timeline.clear();
            planning::restore_deadline(one);
        }
    });
    return plan;
}

}  // namespace sawt
