// The pieces from which the plan page, the report, the Word file and the slides are put together. Pure.
#pragma once

#include "server/export/content/strategy.hpp"

#include <string>
#include <vector>

namespace sawt::exporting {

// The plan in the voice's language, with "Card 7" for volunteers who have no name.
strategy_plan plan_in_language(const voice& in, const strategy_record& told);

std::string joined(const std::vector<std::string>& texts, std::string_view between);

// The text, or else the word, marked as missing.
strategy_cell cell_or(const voice& in, std::string text, word missing);

// The projects that the total cost covers, most votes first.
std::vector<const plan_project*> counted_projects(const strategy_plan& plan);

std::string total_text(const voice& in, const strategy_plan& plan);
std::string question_text(const voice& in, const decision& of);
std::string annulment_text(const voice& in, const plan_objective& of);
std::string funding_text(const voice& in, const plan_project& of);  // "" if it was in no budget vote
std::string helpers_text(const voice& in, const plan_project& of, bool with_names);

// "1.2" for the second project of objective 1, or a dash for a project without an objective.
strategy_cell number_cell(const voice& in, const plan_project& of);

// Who met and what they adopted, in a few sentences.
strategy_part written_summary(const voice& in, const strategy_record& told, const strategy_plan& plan);

// The same as a few points for a slide.
std::vector<std::string> summary_points(const voice& in, const strategy_plan& plan);

// Which small groups are combined; "" if none is.
std::string merged_groups_text(const voice& in, const minutes& told, const std::vector<group_cut>& groups);

// The main differences between the groups, and each group's figures. Empty unless two groups can be compared.
std::vector<strategy_part> group_sections(const voice& in, const minutes& told, const decision& of);

// The counted projects, with leads, deadlines and costs.
strategy_part chosen_projects(const voice& in, const strategy_plan& plan);

// Why it is an objective, and a table of its projects.
strategy_part objective_part(
    const voice& in, const strategy_plan& plan, const plan_objective& one, std::uint64_t number, bool with_names);

// What a working group wrote for a priority that was not adopted.
strategy_part not_adopted_part(const voice& in, const strategy_plan& plan, const plan_objective& one, bool with_names);

// These two have no points if there is nothing to say.
strategy_part support_requested(const voice& in, const strategy_plan& plan);
strategy_part open_issues(const voice& in, const strategy_plan& plan);

// Each objective with its support.
strategy_part adopted_priorities(const voice& in, const strategy_plan& plan);

// The objectives with a sheet for each project; the timeline, the budget and the results framework.
std::vector<strategy_part> project_chapters(const voice& in, const minutes& told, const strategy_plan& plan);

// The summary of the minutes: each of their main votes with its result and check code.
strategy_table summary_table(const voice& in, const minutes& told);

// The votes and their history, the ideas that became no option, and the original wording of corrected answers.
std::vector<strategy_part> strategy_annexes(
    const voice& in, const minutes& told, content::document_kind kind, const std::string& proof);

}  // namespace sawt::exporting
