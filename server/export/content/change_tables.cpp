// The tables of revisions since the approval, and of corrections to the previous report.
#include "server/export/content/plan_changes.hpp"

#include "server/export/content/indicator_text.hpp"
#include "server/export/content/plan_progress.hpp"
#include "server/export/content/strategy_content.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/html.hpp"
#include "server/export/words.hpp"

#include <algorithm>

namespace sawt::exporting {

namespace {

std::string change_name(const voice& in, const plan_difference& of) {
    using kind = plan_difference::kind;
    const auto name = [&](word what) { return std::string(in(what)); };
    const auto event = [&](word what, word happened) { return in(words::pair, in(what), in(happened)); };
    switch (of.is) {
        case kind::objective_added: return event(words::document_objective, words::change_added);
        case kind::objective_dropped: return event(words::document_objective, words::report_dropped);
        case kind::project_added: return event(words::plan_project, words::change_added);
        case kind::project_dropped: return event(words::plan_project, words::report_dropped);
        case kind::indicator_added: return event(words::indicator, words::change_added);
        case kind::indicator_removed: return event(words::indicator, words::report_dropped);
        case kind::cost: return name(words::plan_cost);
        case kind::deadline: return name(words::plan_by);
        case kind::measure: return name(of.before.unit == of.after.unit ? words::kind : words::indicator_unit);
        case kind::baseline: return name(words::indicator_baseline);
        case kind::target: return name(words::indicator_target);
        case kind::reading: return name(words::reading_value);
        case kind::status: return name(words::report_status);
        case kind::spent: return name(words::spending_so_far);
        case kind::committed: break;
    }
    return name(words::funding_committed);
}

// A project's own translation of its title comes before the workshop's.
std::string changed_subject(const voice& in, const strategy_plan& plan, const plan_difference& of) {
    std::string title = in.text(of.title);
    for_each_priority(plan, [&](const plan_objective& priority) {
        for (const plan_project& one : priority.projects)
            if (one.subject == of.subject && !one.what.empty()) title = one.what;
    });
    if (title.empty() && of.number.empty()) return std::string(in(words::framework_goal));
    return joined_nonempty({in.digits(of.number), isolated(title)}, " ");
}

strategy_cell changed_figure(const voice& in, const plan_figure& of, bool is_measure, const std::string& money) {
    const std::string unit = in.translation(of.unit), date = month_or_year_text(in, of.date);
    std::vector<std::string> texts{known_cost_text(in, of.amount, money)};
    if (of.number) {
        const std::string figure = figure_text(in, unit, *of.number);
        texts.push_back((of.bound ? bounded_text(in, *of.bound, figure) : figure) + unit_suffix(unit));
    }
    if (is_measure && !unit.empty()) texts.push_back(isolated(unit));
    if (is_measure && of.kind) texts.emplace_back(indicator_kind_name(in, *of.kind));
    if (!of.words.empty()) texts.push_back(isolated(in.translation(of.words)));
    if (of.status) texts.emplace_back(project_status_name(in, *of.status));
    if (of.is_reached) texts.emplace_back(in(*of.is_reached ? words::reading_reached : words::reading_not_yet));
    const std::string text = joined_nonempty(std::move(texts), in(words::and_));
    return text.empty() ? plain_cell(or_dash(date)) : strategy_cell{text, date};
}

// Who decided it and from when, and why. Each of several reasons has its date.
std::pair<strategy_cell, strategy_cell> change_causes(const voice& in, const plan_difference& of) {
    std::vector<std::string> reasons;
    for (const plan_cause& one : of.causes) {
        if (one.reason.empty()) continue;
        const std::string reason = without_directions(in.translation(one.reason));
        const std::string line =
            one.from == of.causes.back().from ? reason : in(words::pair, due_text(in, one.from), isolated(reason));
        if (reasons.empty() || reasons.back() != line) reasons.push_back(line);
    }
    const strategy_cell who{std::string(in(of.is_by_room ? words::people_joined : words::change_organisers)),
        of.causes.empty() ? "" : period_text(in, of.causes.back().from, "")};
    return {who, plain_cell(or_dash(joined(reasons, "\n")))};
}

std::vector<strategy_cell> change_row(const voice& in, const strategy_plan& plan, const plan_difference& of) {
    const std::string subject = changed_subject(in, plan, of), indicator = in.text(of.indicator_name);
    const bool is_measure = of.is == plan_difference::kind::measure;
    return {plain_cell(change_name(in, of)),
        indicator.empty() ? plain_cell(subject) : strategy_cell{indicator, subject},
        changed_figure(in, of.before, is_measure, plan.money), changed_figure(in, of.after, is_measure, plan.money)};
}

}  // namespace

strategy_part revisions_part(const voice& in, const strategy_plan& plan) {
    strategy_part part = table_part(in, plan.is_version ? words::changes_since_version : words::changes_since_approval,
        {words::change_kind, words::change_subject, plan.is_version ? words::change_before : words::change_approved,
            words::change_now, words::change_decided_by, words::reason},
        {14, 22, 15, 15, 15, 19});
    for (const plan_difference& one : plan.revisions) {
        auto& row = part.table.rows.emplace_back(change_row(in, plan, one));
        const auto [who, why] = change_causes(in, one);
        row.insert(row.end(), {who, why});
    }
    return part;
}

strategy_part corrections_part(const voice& in, const strategy_plan& plan) {
    if (!plan.period || !plan.period->previous) return {};
    strategy_part part = table_part(in, words::changes_to_report,
        {words::change_kind, words::change_subject, words::change_before, words::change_now}, {18, 42, 20, 20});
    part.title = in(words::changes_to_report, in.number(std::uint64_t{plan.period->previous->number}));
    part.paragraphs.push_back(in(words::report_as_of, due_text(in, plan.period->previous->to)));
    for (const plan_difference& one : plan.period->corrections) part.table.rows.push_back(change_row(in, plan, one));
    return part;
}

}  // namespace sawt::exporting
