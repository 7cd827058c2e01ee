// The strategy's costs, and who pays them.
#include "server/export/content/strategy_content.hpp"

#include "server/export/content/sheet_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/html.hpp"
#include "server/export/words.hpp"
#include "server/export/content/plan_changes.hpp"

#include <algorithm>

namespace sawt::exporting {

namespace {

std::string needed_text(const voice& in, const cost_band& needed, const std::string& money) {
    if (needed.upto) return cost_text(in, needed, money);
    return needed.above > 0 ? in(words::funding_at_least, money_text(in, needed.above, money))
                            : std::string(in(words::funding_unknown));
}

std::string with_currency(const voice& in, word head, const std::string& money) {
    return std::string(in(head)) + (money.empty() ? "" : " (" + money + ")");
}

std::string source_name(const voice& in, const funding_source& of) {
    return of.name.empty() ? std::string(in(words::funding_unnamed)) : of.name;
}

strategy_cell needed_cell(const voice& in, const funding_status& of) {
    return {needed_text(in, of.needed, ""), of.surplus > 0 ? in(words::funding_surplus, in.number(of.surplus)) : ""};
}

// One cell for an exact total, and otherwise one for each end of the range.
std::vector<strategy_cell> budget_cost_cells(const voice& in, const std::optional<cost_band>& cost, bool is_exact) {
    std::vector cells{plain_cell(cost ? in.number(cost->above) : std::string(in(words::funding_unknown)))};
    if (is_exact) return cells;
    cells.emplace_back();
    if (cost) cells.back().text = cost->upto ? in.number(*cost->upto) : std::string(in(words::document_no_limit));
    return cells;
}

// What is still needed and has not been asked for; "" if nothing is known to be.
std::string unrequested_sentence(const voice& in, const strategy_plan& plan) {
    rational least;
    for (const plan_project* project : planned_projects(plan))
        if (const funding_status one = funding_of(*project); one.needed.above > one.requested)
            least += one.needed.above - one.requested;
    if (least == 0) return "";
    const cost_band needed = plan.totals.funding.needed;
    const cost_band rest = needed.upto == needed.above ? cost_band{least, least} : cost_band{least, std::nullopt};
    return in(words::funding_unrequested, needed_text(in, rest, plan.money));
}

}  // namespace

bool is_listed(const plan_project& project, const funding_source& source) {
    return source.is_committed || project.is_active();
}

bool has_funding(const strategy_plan& plan) {
    return std::ranges::any_of(
        planned_projects(plan), [](const plan_project* one) { return !one->details.funding.empty(); });
}

// The ends of the ranges have a column each, so that a reader can add them up.
strategy_part budget_part(const voice& in, const strategy_plan& plan) {
    strategy_part part = table_part(in, words::document_budget, {words::number_sign, words::plan_project}, {6, 94});
    if (!plan.totals.cost) return part;
    const bool is_exact = plan.totals.cost->upto == plan.totals.cost->above, is_funded = has_funding(plan);
    const auto add_column = [&](word head) {
        constexpr int width = 15;
        part.table.heads.push_back(with_currency(in, head, plan.money));
        part.table.widths.push_back(width);
        part.table.widths[1] -= width;
        ++part.table.amount_columns;
    };
    add_column(is_exact ? words::plan_cost : words::document_at_least);
    if (!is_exact) add_column(words::document_at_most);
    if (is_funded) add_column(words::funding_committed);
    if (is_funded) add_column(words::funding_needed);
    const auto add_row = [&](strategy_cell number, std::string_view name, std::vector<strategy_cell> costs,
                             const std::string& note, const funding_status& funding) {
        auto& row = part.table.rows.emplace_back(std::vector{std::move(number), plain_cell(name)});
        costs.resize(is_exact ? 1 : 2);
        costs.front().beneath = note;
        row.insert(row.end(), costs.begin(), costs.end());
        if (is_funded) row.insert(row.end(), {plain_cell(in.number(funding.committed)), needed_cell(in, funding)});
    };
    for (const plan_project* one : planned_projects(plan))
        add_row(number_cell(in, *one), one->what,
            one->is_active() ? budget_cost_cells(in, one->cost, is_exact)
                             : std::vector{plain_cell(in(words::report_dropped))},
            counted_cost_note(in, *one, ""), funding_of(*one));
    part.table.layout = table_layout::list_with_total;
    add_row({}, in(words::document_total), budget_cost_cells(in, plan.totals.cost, is_exact),
        approved_total_note(in, plan, ""), plan.totals.funding);
    if (plan.totals.uncosted > 0 || !plan.budgets.empty()) part.notes.push_back(total_text(in, plan));
    if (plan.totals.funding.requested > 0) part.notes.emplace_back(in(words::funding_requested_is));
    if (plan.totals.funding.surplus > 0) part.notes.emplace_back(in(words::funding_surplus_is));
    return part;
}

strategy_part funding_sources_part(const voice& in, const strategy_plan& plan) {
    strategy_part part = table_part(in, words::funding_sources,
        {words::report_status, words::funding_source, words::plan_project}, {14, 27, 42, 17});
    part.table.heads.push_back(with_currency(in, words::funding_amount, plan.money));
    part.table.amount_columns = 1;
    const funding_status& total = plan.totals.funding;
    for (const bool is_committed : {false, true}) {
        const rational& sum = is_committed ? total.committed : total.requested;
        if (sum == 0) continue;
        const strategy_cell status = plain_cell(in(is_committed ? words::funding_committed : words::funding_requested));
        for (const plan_project* project : planned_projects(plan))
            for (const funding_source& one : project->details.funding)
                if (one.is_committed == is_committed && is_listed(*project, one))
                    part.table.rows.push_back({status, plain_cell(source_name(in, one)),
                        plain_cell(numbered_title(in, *project)), plain_cell(in.number(one.amount))});
        part.table.rows.push_back({status, plain_cell(in(words::document_total)), {}, plain_cell(in.number(sum))});
        for (strategy_cell& cell : part.table.rows.back()) cell.is_strong = true;
    }
    return part;
}

strategy_part funding_request_part(const voice& in, const strategy_plan& plan, bool with_titles) {
    strategy_part part{std::string(in(words::funding_request)), {}, {}, {}};
    std::string sentences = total_text(in, plan);
    const funding_status& total = plan.totals.funding;
    if (has_funding(plan))
        sentences += (sentences.empty() ? "" : " ") +
            in(words::funding_summary, money_text(in, total.committed, plan.money),
                needed_text(in, total.needed, plan.money));
    if (const std::string rest = unrequested_sentence(in, plan); total.requested > 0 && !rest.empty())
        sentences += " " + rest;
    if (!sentences.empty()) part.paragraphs.push_back(std::move(sentences));
    if (total.requested == 0) part.title = in(words::document_budget);

    struct request {
        std::string source;
        rational amount;
        std::vector<std::string> projects;
    };
    std::vector<request> requests;
    for (const plan_project* project : planned_projects(plan))
        for (const funding_source& one : project->details.funding) {
            if (one.is_committed || !is_listed(*project, one)) continue;
            const std::string name = source_name(in, one),
                              label = in.digits(project->number) +
                (with_titles ? " " + quoted_name(in, project->what) : "");
            const auto found = std::ranges::find(requests, name, &request::source);
            request& asked = found != requests.end() ? *found : requests.emplace_back(request{name, 0, {}});
            asked.amount += one.amount;
            if (asked.projects.empty() || asked.projects.back() != label) asked.projects.push_back(label);
        }
    for (const auto& [source, amount, projects] : requests)
        part.points.push_back(in(words::pair, isolated(source),
            in(words::funding_asked_for, rational(projects.size()), money_text(in, amount, plan.money),
                joined(projects, in(words::and_)))));
    return part;
}

}  // namespace sawt::exporting
