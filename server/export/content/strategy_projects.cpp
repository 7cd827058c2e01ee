// The strategy document's chapters on objectives and projects.
#include "server/export/html.hpp"
#include "server/export/content/objective_text.hpp"
#include "server/export/content/plan_progress.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/words.hpp"
#include "server/export/content/idea_sources.hpp"
#include "server/export/content/reasons_text.hpp"

#include <algorithm>

namespace sawt::exporting {

namespace {

strategy_cell plain_cell(std::string_view text) { return {std::string(text), ""}; }

strategy_cell cost_cell(const voice& in, const strategy_plan& plan, const plan_project& of) {
    return cell_or(in, of.cost ? cost_text(in, *of.cost, plan.money) : "", words::plan_to_fill);
}

strategy_cell deadline_cell(const voice& in, const plan_project& of) {
    return cell_or(in, due_text(in, of.by), words::plan_to_fill);
}

strategy_cell title_cell(const voice& in, const plan_project& of) { return cell_or(in, of.what, words::plan_to_fill); }

word selection_word(const strategy_plan& plan, const plan_project& of) {
    if (of.is_chosen) return words::document_selected;
    const auto has_it = [&](const plan_objective& priority) {
        return std::ranges::any_of(priority.projects, [&](const plan_project& one) { return &one == &of; });
    };
    if (std::ranges::any_of(plan.not_adopted, has_it)) return words::document_set_aside;
    return plan.has_chosen ? words::document_not_selected : words::document_proposed;
}

std::string volunteer_names(const voice& in, const plan_project& of) {
    std::vector<std::string> names;
    names.reserve(of.helpers.size());
    for (const std::string& name : of.helpers)
        if (!name.empty()) names.push_back(isolated(name));
    return names.empty() ? in.number(of.helpers.size()) : joined(names, in(words::and_));
}

strategy_cell project_state(const voice& in, const strategy_plan& plan, const plan_project& of, utc_seconds now) {
    const std::string votes = of.votes > 0 ? in(words::pair, in(words::plan_supporters), in.number(of.votes)) : "";
    const std::string funding = funding_text(in, of);
    if (!is_followed(plan, of)) return {funding.empty() ? std::string(in(selection_word(plan, of))) : funding, votes};
    strategy_cell cell{std::string(project_status_name(in, of.status())), funding.empty() ? votes : funding};
    if (is_overdue(of, local_day(in, now))) cell.note = in(words::report_overdue);
    return cell;
}

strategy_part project_sheet(const voice& in, const strategy_plan& plan, const plan_project& of, utc_seconds now) {
    const auto label = [&](word name) { return plain_cell(in(name)); };
    strategy_part part{"", {}, {}, {}};
    part.table.layout = table_layout::sheet;
    part.table.widths = {15, 40, 15, 30};
    part.table.rows = {{number_cell(in, of), title_cell(in, of)},
        {label(words::plan_lead), cell_or(in, of.lead, words::plan_nobody), label(words::plan_with),
            cell_or(in, of.with, words::plan_nobody)},
        {label(words::plan_first_step), cell_or(in, of.step, words::plan_to_fill), label(words::plan_by),
            deadline_cell(in, of)},
        {label(words::plan_sign), cell_or(in, of.sign, words::plan_to_fill), label(words::plan_cost),
            cost_cell(in, plan, of)},
        {label(words::report_status), project_state(in, plan, of, now)}};
    if (!of.helpers.empty())
        part.table.rows.back().insert(
            part.table.rows.back().end(), {label(words::document_volunteers), plain_cell(volunteer_names(in, of))});
    return part;
}

std::string ideas_text(const voice& in, const minutes& told, const plan_objective& of) {
    const decision* vote = told.of(of.item);
    if (vote == nullptr || !of.annulled.empty()) return {};
    const auto found = std::ranges::find(vote->plan.options, of.option, &option::id);
    if (found == vote->plan.options.end()) return {};
    std::vector<std::string> ideas;
    for (const std::string& idea : ideas_behind(in, told, *found))  // two spellings may have one translation
        if (std::ranges::count(ideas, isolated(idea)) == 0) ideas.push_back(isolated(idea));
    return ideas.empty() ? "" : in(words::pair, in(words::document_ideas), joined(ideas, " · "));
}

void add_reasons(const voice& in, const minutes& told, const plan_objective& of, strategy_part& to) {
    const auto vote = told.reasons.find(of.item);
    if (vote == told.reasons.end() || !of.annulled.empty()) return;
    const auto about = std::ranges::find(vote->second, of.option, &option_reasons::option);
    if (about == vote->second.end()) return;
    strategy_part quoted = reasons_part(in, *about, quoted_reasons_max);
    to.paragraphs.push_back(std::move(quoted.paragraphs.front()));
    to.table = std::move(quoted.table);
}

strategy_part table_part(const voice& in, word title, std::initializer_list<word> heads, std::vector<int> widths) {
    strategy_part part{std::string(in(title)), {}, {}, {}};
    for (const word head : heads) part.table.heads.emplace_back(in(head));
    part.table.widths = std::move(widths);
    return part;
}

strategy_part deadlines_part(const voice& in, const strategy_plan& plan) {
    strategy_part part = table_part(
        in, words::report_timeline, {words::plan_by, words::plan_project, words::plan_first_step}, {19, 42, 39});
    auto projects = counted_projects(plan);
    // A month without a day ends after its days, and a project without a deadline comes last.
    std::ranges::stable_sort(projects, {}, [](const plan_project* one) { return one->by + "~"; });
    for (const plan_project* one : projects)
        part.table.rows.push_back(
            {deadline_cell(in, *one), title_cell(in, *one), cell_or(in, one->step, words::plan_to_fill)});
    return part;
}

// Calls `add` for each counted project, by objective, with the objective's name beside the first of them.
template <class Add> void by_objective(const voice& in, const strategy_plan& plan, Add add) {
    const auto counted = counted_projects(plan);
    std::uint64_t number = 0;
    for (const plan_objective& objective : plan.objectives) {
        std::string name = in.number(++number) + ". " + isolated(in.text(objective.text));
        for (const plan_project& one : objective.projects)
            if (std::ranges::find(counted, &one) != counted.end()) add(plain_cell(std::exchange(name, "")), one);
    }
}

// The ends of the ranges have a column each, so that a reader can add them up.
strategy_part budget_part(const voice& in, const strategy_plan& plan) {
    strategy_part part =
        table_part(in, words::document_budget, {words::number_sign, words::plan_project}, {8, 52, 20, 20});
    if (!plan.cost) return part;
    const bool is_exact = plan.cost->upto == plan.cost->above;
    const std::string unit = plan.money.empty() ? "" : " (" + plan.money + ")";
    part.table.heads.push_back(std::string(in(is_exact ? words::plan_cost : words::document_at_least)) + unit);
    if (is_exact)
        part.table.widths = {8, 62, 30};
    else
        part.table.heads.push_back(std::string(in(words::document_at_most)) + unit);
    const auto add_row = [&](strategy_cell number, strategy_cell name, const std::optional<cost_band>& cost) {
        auto& row = part.table.rows.emplace_back(std::vector{std::move(number), std::move(name)});
        row.push_back(cell_or(in, cost ? in.number(cost->above) : "", words::plan_to_fill));
        if (cost && !is_exact)
            row.push_back(plain_cell(cost->upto ? in.number(*cost->upto) : std::string(in(words::document_no_limit))));
        row.resize(part.table.heads.size());
    };
    by_objective(in, plan, [&](const strategy_cell&, const plan_project& one) {
        add_row(number_cell(in, one), title_cell(in, one), one.cost);
    });
    part.table.layout = table_layout::list_with_total;
    add_row({}, plain_cell(in(words::document_total)), plan.cost);
    if (plan.projects_without_cost > 0 || !plan.budgets.empty() || plan.remaining_cost)
        part.notes.push_back(total_text(in, plan));
    return part;
}

strategy_part framework_part(const voice& in, const strategy_plan& plan) {
    strategy_part part = table_part(in, words::document_framework,
        {words::document_objective, words::plan_project, words::plan_sign, words::plan_lead, words::plan_by},
        {21, 24, 23, 18, 14});
    by_objective(in, plan, [&](const strategy_cell& objective, const plan_project& one) {
        part.table.rows.push_back({objective, title_cell(in, one), cell_or(in, one.sign, words::plan_to_fill),
            cell_or(in, one.lead, words::plan_nobody), deadline_cell(in, one)});
    });
    return part;
}

}  // namespace

strategy_part adopted_priorities(const voice& in, const strategy_plan& plan) {
    strategy_part part = table_part(
        in, words::plan_objectives, {words::number_sign, words::document_objective, words::plan_support}, {5, 50, 45});
    for (const plan_objective& one : plan.objectives) {
        strategy_cell name{in.text(one.text), tie_label(in, one)};
        if (!one.annulled.empty()) name = {in.text(one.text), annulment_text(in, one), false, true};
        part.table.rows.push_back({plain_cell(in.number(std::uint64_t{part.table.rows.size() + 1})), name,
            plain_cell(name.struck ? "" : support_text(in, one))});
    }
    return part;
}

std::vector<strategy_part> project_chapters(const voice& in, const minutes& told, const strategy_plan& plan) {
    if (plan.objectives.empty() && plan.not_adopted.empty()) return {};
    std::vector<strategy_part> parts{{std::string(in(words::document_projects)), {}, {}, {}}};
    const auto add = [&](strategy_part part, const plan_objective& of) {
        part.level = 2;
        part.table = {};
        if (std::string ideas = ideas_text(in, told, of); !ideas.empty()) part.paragraphs.push_back(std::move(ideas));
        add_reasons(in, told, of, part);
        parts.push_back(std::move(part));
        for (const plan_project& one : of.projects)
            if (!one.is_void) parts.push_back(project_sheet(in, plan, one, told.strategy.now));
    };
    std::uint64_t number = 0;
    for (const plan_objective& one : plan.objectives) add(objective_part(in, plan, one, ++number, true), one);
    for (const plan_objective& one : plan.not_adopted) add(not_adopted_part(in, plan, one, true), one);
    for (const auto make : {&deadlines_part, &budget_part, &framework_part}) {
        strategy_part part = make(in, plan);
        if (plan.has_chosen) part.paragraphs.emplace_back(in(words::document_selected_only));
        if (!part.table.rows.empty()) parts.push_back(std::move(part));
    }
    return parts;
}

}  // namespace sawt::exporting
