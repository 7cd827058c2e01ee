// Reads the plan's fields, which the command has checked, and works out funding.
#include <sawt/plan_content.hpp>

#include <sawt/plan.hpp>

#include <algorithm>

namespace sawt {

namespace {
namespace plan_reading {

// The text up to the next slash, which is removed from `path`.
std::string_view take_step(std::string_view& path) {
    const std::string_view step = path.substr(0, path.find('/'));
    path.remove_prefix(std::min(path.size(), step.size() + 1));
    return step;
}

template <class Visit> void for_each_field(const plan_fields& fields, std::string_view target, Visit visit) {
    const std::string start = std::string(target) + ":";
    for (auto it = fields.lower_bound(start); it != fields.end() && it->first.starts_with(start); ++it)
        if (!it->second.value.empty()) visit(std::string_view(it->first).substr(start.size()), it->second.value);
}

// The fields of one row are adjacent.
template <class Row> Row& row_with(std::vector<Row>& rows, std::string_view id) {
    if (rows.empty() || rows.back().id != id) rows.push_back({std::string(id)});
    return rows.back();
}

void read_indicator(plan_indicator& into, std::string_view path, const std::string& value) {
    const std::string_view name = take_step(path);
    if (name == "name") into.name = value;
    if (name == "unit") into.unit = value;
    if (name == "source") into.source = value;
    if (name == "baseline") into.baseline = parse_rational(value);
    if (name == "baseline_date") into.baseline_date = value;
    if (name == "target") into.target = parse_rational(value);
    if (name == "target_date") into.target_date = value;
    if (name == "reading") into.readings.push_back({std::string(path), parse_rational(value).value_or(0)});
}

void read_funding(funding_source& into, std::string_view name, const std::string& value) {
    if (name == "source") into.name = value;
    if (name == "amount") into.amount = parse_rational(value).value_or(0);
    if (name == "status") into.is_committed = value == "committed";
}

rational at_least_zero(const rational& value) { return value > 0 ? value : rational(0); }

}  // namespace plan_reading
}  // namespace

std::optional<rational> plan_indicator::progress() const {
    if (!baseline || !target || baseline == target || readings.empty()) return std::nullopt;
    return rational((readings.back().value - *baseline) / (*target - *baseline));
}

bool strategy_details::includes(std::string_view chapter, bool by_default) const {
    const auto found = chapters.find(chapter);
    return found == chapters.end() ? by_default : found->second;
}

plan_details details_of(const plan_fields& fields, std::string_view target) {
    using namespace plan_reading;
    plan_details details;
    for_each_field(fields, target, [&](std::string_view path, const std::string& value) {
        const std::string_view name = take_step(path), id = take_step(path);
        if (name == "description") details.description = value;
        if (name == "risks") details.risks = value;
        if (name == "start") details.start = value;
        if (name == "indicator") read_indicator(row_with(details.indicators, id), path, value);
        if (name == "funding") read_funding(row_with(details.funding, id), path, value);
    });
    std::erase_if(details.funding, [](const funding_source& one) { return one.amount == 0; });
    return details;
}

strategy_details strategy_details_of(const plan_fields& fields) {
    strategy_details all;
    all.has_content =
        std::any_of(fields.begin(), fields.end(), [](const auto& one) { return !one.second.value.empty(); });
    all.goal = details_of(fields, "strategy");
    plan_reading::for_each_field(fields, "strategy", [&](std::string_view path, const std::string& value) {
        const std::string_view name = plan_reading::take_step(path);
        if (name == "vision") all.vision = value;
        if (name == "background") all.background = value;
        if (name == "governance") all.governance = value;
        if (name == "start") all.start = value;
        if (name == "end") all.end = value;
        if (name == "published") all.is_published = value == "on";
        if (name == "chapter") all.chapters[std::string(path)] = value == "on";
        if (name == "slide" && value == "on") all.slides.emplace_back(path);
    });
    return all;
}

std::string content_target(const plan_objective& of) {
    // The option of a theme that no vote adopted is "table-" and an id, which may be too long for one id.
    return of.item.empty() && of.option.starts_with("table-")
        ? "objective/_table/" + of.option.substr(6)
        : "objective/" + (of.item.empty() ? "_" : of.item) + "/" + of.option;
}

std::string content_target(const plan_project& of) {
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

funding_status funding_of(const plan_project& project) {
    using plan_reading::at_least_zero;
    funding_status status;
    for (const funding_source& one : project.details.funding)
        (one.is_committed ? status.committed : status.requested) += one.amount;
    if (project.status() == project_status::dropped) {
        status.needed.upto = 0;
    } else if (const auto& cost = project.cost) {
        status.needed.above = at_least_zero(cost->above - status.committed);
        if (cost->upto) status.needed.upto = at_least_zero(*cost->upto - status.committed);
        if (cost->upto) status.surplus = at_least_zero(status.committed - *cost->upto);
    }
    return status;
}

funding_status funding_of(const strategy_plan& plan) {
    funding_status total{.needed = {0, rational(0)}};
    for (const plan_objective& objective : plan.objectives)
        for (const plan_project& project : objective.projects) {
            if (!project.is_planned) continue;
            const funding_status one = funding_of(project);
            total.committed += one.committed;
            total.requested += one.requested;
            total.surplus += one.surplus;
            total.needed.above += one.needed.above;
            if (total.needed.upto && one.needed.upto)
                *total.needed.upto += *one.needed.upto;
            else
                total.needed.upto.reset();
        }
    return total;
}

strategy_plan as_of(strategy_plan plan, std::string_view month, utc_seconds end) {
    const auto cut = [&](plan_details& details) {
        for (plan_indicator& one : details.indicators)
            std::erase_if(one.readings, [&](const indicator_reading& each) { return each.month > month; });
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

}  // namespace sawt
