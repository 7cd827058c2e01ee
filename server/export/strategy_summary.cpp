// The strategy's summary in sentences, and which votes belong in a strategy.
#include "server/export/sheet_text.hpp"
#include "server/export/strategy_parts.hpp"
#include "server/export/swot_analysis.hpp"
#include "server/export/words.hpp"

#include <algorithm>

namespace sawt::exporting {

strategy_part written_summary(const voice& in, const strategy_record& told, const strategy_plan& plan) {
    std::vector<std::string> objectives, meeting, projects;
    std::uint64_t proposed = 0;
    for (const plan_objective& one : plan.objectives) {
        if (!one.annulled.empty()) continue;
        objectives.push_back(quoted_name(in, in.text(one.text)));
        proposed += one.projects.size();
    }
    std::uint64_t not_adopted = 0;
    for (const plan_objective& one : plan.not_adopted) not_adopted += one.projects.size();
    proposed += not_adopted;
    if (told.held > 0) meeting.push_back(in(words::summary_met, rational(told.voters), in.date(told.held)));
    if (!plan.item.empty()) meeting.push_back(in(words::summary_voted, rational(plan.ballots)));
    if (!objectives.empty())
        meeting.push_back(
            in(words::summary_objectives, rational(objectives.size()), joined(objectives, in(words::and_))));
    if (proposed > 0) projects.push_back(in(words::summary_proposed, rational(proposed)));
    if (not_adopted > 0) projects.push_back(in(words::summary_not_adopted, rational(not_adopted)));
    if (plan.has_chosen) projects.push_back(in(words::summary_selected, rational(counted_projects(plan).size())));
    if (plan.cost && !plan.has_chosen) projects.push_back(total_text(in, plan));  // else their table has it
    strategy_part part{std::string(in(words::document_summary)), {joined(meeting, " "), joined(projects, " ")}, {}, {}};
    std::erase(part.paragraphs, "");
    return part;
}

std::string question_text(const voice& in, const decision& of) {
    return in(words::document_question, quoted_name(in, in.text(of.plan.title)));
}

bool has_carried_options(const item& vote) {
    return std::ranges::any_of(vote.options, [](const option& one) { return !one.from.empty(); });
}

bool is_unrelated_poll(const minutes& told, const item& vote) {
    if (told.strategy.plan.objectives.empty() || decides(vote) || has_carried_options(vote) || collects_swot(vote))
        return false;
    const auto added =
        std::ranges::find_if(told.steps, [&](const step& one) { return one.what == deed::add && one.item == vote.id; });
    const auto is_opening = [](const step& one) { return one.what == deed::open || one.what == deed::reset; };
    const auto before = std::find_if(std::make_reverse_iterator(added), told.steps.rend(), is_opening);
    if (added == told.steps.end() || before == told.steps.rend() || before->what != deed::open) return false;
    return std::ranges::none_of(told.items, [&](const item& later) {
        return later.carries == vote.id || std::ranges::any_of(later.options, [&](const option& one) {
            return std::ranges::find(one.from, vote.id, &option_source::item) != one.from.end();
        });
    });
}

}  // namespace sawt::exporting
