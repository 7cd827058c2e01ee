#include "server/cli/verified_plan.hpp"

#include "server/cli/terminal.hpp"
#include "server/export/content/strategy_parts.hpp"

#include <nlohmann/json.hpp>

namespace sawt::cli {

namespace {

void print_plan_issue(std::ostream& to, const plan_issue& issue, const issued_totals& plan, entry_number proven) {
    const exporting::voice in("en", {}, false);
    const plan_totals& totals = plan.totals;
    const std::string money = one_line(plan.money);
    to << "    Entry " << issue.entry << ", check code " << issue.check << "\n";
    if (issue.withdrawn) to << "    WITHDRAWN at entry " << issue.withdrawn->entry << "\n";
    to << "    Projects: " << totals.projects
       << "; cost: " << (totals.cost ? exporting::cost_text(in, *totals.cost, money) : "unknown")
       << "; committed: " << exporting::money_text(in, totals.funding.committed, money) << "\n";
    if (!plan.is_version)
        to << "    Done: " << totals.done
           << "; spent: " << (totals.spent ? exporting::money_text(in, *totals.spent, money) : "not recorded")
           << "; targets met: " << totals.targets_met << " of " << totals.targets_due << " due, on time or late\n";
    if (issue.entry > proven)
        to << "    Not verified: no key, checkpoint or check code that you gave covers it.\n";
    else if (issue.recorded_entry > proven)
        to << "    The plan at that entry is verified, but not entry " << issue.recorded_entry
           << ", which has this number and date.\n";
}

nlohmann::json plan_issue_json(const plan_issue& issue, const issued_totals& plan, entry_number proven) {
    using nlohmann::json;
    const auto amount = [](const std::optional<rational>& value) {
        return value ? json(sawt::written(to_decimal(*value), number_style{"", ".", ""})) : json();
    };
    const plan_totals& totals = plan.totals;
    const json cost =
        totals.cost ? json{{"above", amount(totals.cost->above)}, {"upto", amount(totals.cost->upto)}} : json();
    return {{"number", issue.number}, {"entry", issue.entry}, {"check", issue.check},
        {"recorded_entry", issue.recorded_entry}, {"proven", issue.recorded_entry <= proven},
        {"withdrawn_entry", issue.withdrawn ? json(issue.withdrawn->entry) : json()},
        {"totals",
            {{"money", plan.money}, {"cost", cost}, {"spent", amount(totals.spent)},
                {"committed", amount(totals.funding.committed)}, {"projects", totals.projects}, {"done", totals.done},
                {"targets_due", totals.targets_due}, {"targets_met", totals.targets_met}}}};
}

}  // namespace

void print_plan_issues(std::ostream& to, const workshop& state, entry_number proven) {
    if (state.plan_versions().empty() && state.plan_reports().empty()) return;
    const issued_plans issued = totals_of_issued_plans(state);
    to << "\nVersions and reports of the plan:\n";
    for (const approved_version& one : state.plan_versions()) {
        to << "  Version " << one.number << ", approved on " << one.date << " by " << one_line(one.body) << "\n";
        print_plan_issue(to, one, issued.versions[one.number - 1], proven);
    }
    for (const issued_report& one : state.plan_reports()) {
        to << "  Progress report " << one.number << ", " << (one.from.empty() ? "up" : one.from) << " to " << one.to
           << "\n";
        print_plan_issue(to, one, issued.reports[one.number - 1], proven);
    }
}

void add_plan_issues(nlohmann::json& to, const workshop& state, entry_number proven) {
    const issued_plans issued = totals_of_issued_plans(state);
    for (const approved_version& one : state.plan_versions()) {
        nlohmann::json listed = plan_issue_json(one, issued.versions[one.number - 1], proven);
        listed["body"] = one.body;
        listed["date"] = one.date;
        to["plan_versions"].push_back(std::move(listed));
    }
    for (const issued_report& one : state.plan_reports()) {
        nlohmann::json listed = plan_issue_json(one, issued.reports[one.number - 1], proven);
        listed["from"] = one.from;
        listed["to"] = one.to;
        to["plan_reports"].push_back(std::move(listed));
    }
}

}  // namespace sawt::cli
