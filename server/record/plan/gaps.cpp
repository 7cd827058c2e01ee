#include "server/record/plan/gaps.hpp"

#include "server/record/plan/project_list.hpp"

#include <algorithm>

namespace sawt::planning {

namespace {

class gap_finder {
public:
    explicit gap_finder(const strategy_plan& plan) : plan_(plan) {
        for (const char* name : {"project", "excess", "overspent", "open_cost", "cost", "funding", "lead", "deadline",
                 "past_deadline", "late_start", "indicator", "target", "direction", "idle_year"})
            found_.push_back({name, true});
    }

    std::vector<plan_gap> find() {
        check_strategy();
        for (std::size_t index = 0; index < plan_.objectives.size(); ++index) {
            const plan_objective& objective = plan_.objectives[index];
            if (!objective.annulled.empty()) continue;
            if (!objective.is_dropped_by_room) check_objective(objective, index + 1);
            for (const plan_project& one : objective.projects)
                if (one.is_active()) check_project(one);
        }
        section_ = {"governance"};
        note("governance", plan_.added.governance.empty());
        std::erase_if(found_, [](const plan_gap& one) { return one.sections.empty(); });
        return std::move(found_);
    }

private:
    void note(std::string_view name, bool is_gap) {
        if (!is_gap) return;
        auto gap = std::find_if(found_.begin(), found_.end(), [&](const plan_gap& one) { return one.name == name; });
        if (gap == found_.end()) gap = found_.insert(gap, {name});
        if (gap->sections.empty() || gap->sections.back().id != section_.id) gap->sections.push_back(section_);
    }

    bool ends_before_last_year() const {
        std::size_t early = 0;
        for_each_project(plan_, [&](const plan_project& one) {
            if (one.is_active() && !one.by.empty() && one.by.substr(0, 4) < plan_.added.end.substr(0, 4)) ++early;
        });
        return early > 0 && early == plan_.totals.projects;
    }

    void check_strategy() {
        section_ = {std::string(strategy_subject)};
        note("vision", !plan_.vision && plan_.added.vision.empty());
        note("background", plan_.added.background.empty());
        note("idle_year", ends_before_last_year());
        for (const plan_indicator& one : plan_.added.goal.indicators) check_indicator(one, one.name);
    }

    void check_objective(const plan_objective& objective, std::size_t number) {
        section_ = {content_target(objective), std::to_string(number)};
        note("indicator", objective.details.indicators.empty());
        note("project", std::none_of(objective.projects.begin(), objective.projects.end(), [](const plan_project& one) {
            return one.is_active();
        }));
        note("risks", objective.details.risks.empty());
        for (const plan_indicator& one : objective.details.indicators) check_indicator(one, one.name);
    }

    void check_project(const plan_project& project) {
        section_ = {project.subject, project.number};
        const plan_details& details = project.details;
        note("indicator", details.indicators.empty());
        note("lead", project.lead.empty());
        note("deadline", project.by.empty());
        note("past_deadline", is_overdue(project, plan_.running_day));
        note("start", details.start.empty());
        note("late_start", !project.by.empty() && details.start > project.by);
        check_money(project);
        for (const plan_indicator& one : details.indicators) {
            const bool is_first = one.id == first_indicator_id;
            // The working group's sentence alone is no indicator yet, and needs nothing if there is another.
            if (is_first && !one.baseline && one.baseline_words.empty() && one.targets.empty())
                note("target", details.indicators.size() == 1);
            else
                check_indicator(one, is_first && one.name.empty() ? project.sign : one.name);
        }
    }

    void check_money(const plan_project& project) {
        const funding_status funding = funding_of(project);
        note("cost", !project.cost);
        note("open_cost", project.cost && !project.cost->upto);
        note("excess", project.cost && funding.requested > funding.needed.upto.value_or(funding.needed.above));
        note("overspent", project.is_overspent());
        note("funding", funding.unrequested > 0);
        note("funder", std::any_of(project.details.funding.begin(), project.details.funding.end(), [](const auto& one) {
            return one.name.empty();
        }));
    }

    void check_indicator(const plan_indicator& one, const std::string& name) {
        const bool has_baseline = one.baseline || !one.baseline_words.empty();
        note("indicator_name", name.empty());
        note("target", one.targets.empty());
        note("baseline", one.kind == indicator_kind::level && !one.targets.empty() && !has_baseline);
        note("direction", one.bound == target_bound::unknown);
        note("source", one.source.empty());
    }

    const strategy_plan& plan_;
    plan_gap::section section_;
    std::vector<plan_gap> found_;
};

}  // namespace

std::vector<plan_gap> gaps_in(const strategy_plan& plan) { return gap_finder(plan).find(); }

}  // namespace sawt::planning
