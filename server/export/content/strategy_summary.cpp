// The strategy's summary in sentences.
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/content/swot_analysis.hpp"
#include "server/export/words.hpp"
#include "server/export/content/participation_text.hpp"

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
    if (told.held > 0) meeting.push_back(content::attendance_sentences(in, told.attendance, told.held));
    if (plan.priority_votes.size() == 1) meeting.push_back(in(words::summary_voted, rational(plan.ballots)));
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

}  // namespace sawt::exporting
