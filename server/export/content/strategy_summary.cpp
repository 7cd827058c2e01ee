// The strategy's summary in sentences.
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/content/swot_analysis.hpp"
#include "server/export/words.hpp"
#include "server/export/content/participation_text.hpp"

#include <algorithm>

namespace sawt::exporting {

namespace {

// "" if there are none.
std::string objectives_sentence(const voice& in, const strategy_plan& plan) {
    std::vector<std::string> names;
    for (const plan_objective& one : plan.objectives)
        if (one.annulled.empty()) names.push_back(quoted_name(in, in.text(one.text)));
    return names.empty() ? "" : in(words::summary_objectives, rational(names.size()), joined(names, in(words::and_)));
}

std::string projects_sentences(const voice& in, const strategy_plan& plan) {
    const auto written_for = [](const std::vector<plan_objective>& priorities) {
        std::uint64_t count = 0;
        for (const plan_objective& one : priorities)
            for (const plan_project& project : one.projects)
                if (one.annulled.empty() && !project.table.empty()) ++count;
        return count;
    };
    const std::uint64_t not_adopted = written_for(plan.not_adopted),
                        proposed = written_for(plan.objectives) + not_adopted;
    std::vector<std::string> sentences;
    if (proposed > 0) sentences.push_back(in(words::summary_proposed, rational(proposed)));
    if (not_adopted > 0) sentences.push_back(in(words::summary_not_adopted, rational(not_adopted)));
    if (plan.has_chosen) sentences.push_back(in(words::summary_selected, rational(counted_projects(plan).size())));
    return joined(sentences, " ");
}

std::string voters_sentence(const voice& in, const strategy_plan& plan) {
    return plan.priority_votes.size() == 1 ? in(words::summary_voted, rational(plan.ballots)) : "";
}

std::vector<std::string> without_empty(std::vector<std::string> texts) {
    std::erase(texts, "");
    return texts;
}

}  // namespace

strategy_part written_summary(const voice& in, const strategy_record& told, const strategy_plan& plan) {
    const auto paragraph = [](std::vector<std::string> sentences) {
        return joined(without_empty(std::move(sentences)), " ");
    };
    const std::string attendance = told.held > 0 ? content::attendance_sentences(in, told.attendance, told.held) : "";
    const std::string total = plan.cost && !plan.has_chosen ? total_text(in, plan) : "";  // else their table has it
    return {std::string(in(words::document_summary)),
        without_empty({paragraph({attendance, voters_sentence(in, plan), objectives_sentence(in, plan)}),
            paragraph({projects_sentences(in, plan), total})}),
        {}, {}};
}

std::vector<std::string> summary_points(const voice& in, const strategy_plan& plan) {
    return without_empty(
        {voters_sentence(in, plan), objectives_sentence(in, plan), projects_sentences(in, plan), total_text(in, plan)});
}

std::string question_text(const voice& in, const decision& of) {
    return in(words::document_question, quoted_name(in, in.text(of.plan.title)));
}

}  // namespace sawt::exporting
