#include "server/export/content/partner_requests.hpp"

#include "server/export/content/strategy_content.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/html.hpp"

#include <boost/algorithm/string/predicate.hpp>

#include <algorithm>

namespace sawt::exporting {

namespace {

partner_request& ask_partner(
    std::vector<partner_request>& all, const std::string& name, const plan_project& project, const std::string& title) {
    const auto found = std::ranges::find_if(
        all, [&](const partner_request& one) { return boost::iequals(one.partner, name, std::locale::classic()); });
    partner_request& request = found != all.end() ? *found : all.emplace_back(partner_request{name});
    if (request.projects.empty() || request.projects.back() != &project) {
        request.projects.push_back(&project);
        request.amounts.emplace_back();
        request.titles.push_back(isolated(title));
    }
    return request;
}

}  // namespace

std::vector<partner_request> money_requests(const voice& in, const strategy_plan& plan, bool is_committed) {
    std::vector<partner_request> all;
    for (const plan_project* project : planned_projects(plan))
        for (const funding_source& one : project->details.funding) {
            if (one.is_committed != is_committed || !project->is_active()) continue;
            partner_request& request = ask_partner(all, funder_name(in, one), *project, project->what);
            request.amount += one.amount;
            request.amounts.back() += one.amount;
        }
    return all;
}

std::vector<partner_request> help_requests(const voice& in, const strategy_plan& plan) {
    std::vector<partner_request> all;
    for (const plan_objective& objective : plan.objectives)
        for (const plan_project& one : objective.projects)
            if (one.is_active() && one.status() != project_status::done && !one.with.empty())
                ask_partner(all, one.with, one, one.what.empty() ? in.text(objective.text) : one.what);
    return all;
}

}  // namespace sawt::exporting
