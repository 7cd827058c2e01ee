// The chapters of the strategy document, in their order. A chapter for which the log has nothing is left out.
#include "server/export/accent.hpp"
#include "server/export/chart_text.hpp"
#include "server/export/history_text.hpp"
#include "server/export/html.hpp"
#include "server/export/plan_progress.hpp"
#include "server/export/sheet_text.hpp"
#include "server/export/strategy_parts.hpp"
#include "server/export/swot_analysis.hpp"
#include "server/export/vote_notes.hpp"
#include "server/export/words.hpp"

#include <algorithm>
#include <array>
#include <iterator>

namespace sawt::exporting {

namespace {

constexpr std::size_t chart_rows_on_page = 20, long_label_rows_on_page = 10, long_label_length = 75;

using document_parts = std::vector<strategy_part>;

void append_parts(document_parts& to, document_parts more) { std::ranges::move(more, std::back_inserter(to)); }

strategy_part subsection(strategy_part part) {
    part.level = 2;
    return part;
}

document_parts summary_chapter(
    const voice& in, const minutes& told, const strategy_plan& plan, const std::string& people) {
    document_parts parts{plan.objectives.empty()
            ? strategy_part{std::string(in(words::document_summary)), {people}, {}, {}}
            : written_summary(in, told.strategy, plan)};
    strategy_part& summary = parts.front();
    summary.begins_page = true;
    if (told.strategy.omits_progress) summary.paragraphs.emplace_back(in(words::plan_as_adopted_is));
    if (plan.objectives.empty()) {
        summary.table = votes_table(in, told, true);
        if (summary.table.rows.empty()) summary.paragraphs.emplace_back(in(words::plan_none));
        return parts;
    }
    parts.push_back(subsection(adopted_priorities(in, plan)));
    if (!plan.has_chosen) return parts;
    parts.push_back(subsection(chosen_projects(in, plan)));
    parts.back().table.widths = {7, 29, 19, 18, 27};
    return parts;
}

document_parts participants_chapter(const voice& in, const minutes& told) {
    strategy_part part{std::string(in(words::people_joined)), {}, {}, {}};
    part.table = {{std::string(in(words::group)), std::string(in(words::people_joined))}, {75, 25}, {},
        table_layout::list_with_total};
    for (const group_cut& cut : told.joined)
        if (cut.voters > 0)
            part.table.rows.push_back({{group_name(in, told.plan, cut.id), ""}, {in.number(cut.voters), ""}});
    if (part.table.rows.empty()) return {};
    part.table.rows.push_back({{std::string(in(words::document_total)), ""}, {in.number(told.voters), ""}});
    part.notes = {merged_groups_text(in, told, told.joined)};
    return {part};
}

// The SWOT analysis, and the other boards that participants filled.
document_parts analysis_chapter(const voice& in, const minutes& told) {
    document_parts parts{{std::string(in(words::document_analysis)), {}, {}, {}}};
    const auto add = [&](word title, std::vector<std::string> paragraphs, category_board board) {
        if (!board.fields.empty())
            parts.push_back(
                subsection({std::string(in(title)), std::move(paragraphs), {}, {}, false, std::move(board)}));
    };
    swot_analysis swot = swot_analysis_of(in, told);
    add(words::document_swot, {swot.source}, std::move(swot.board));
    for (const decision& one : told.decisions)
        if (has_final_result(one) && !collects_swot(one.plan))
            add(words::document_room_ideas, {question_text(in, one), std::string(in(words::document_added))},
                category_board_of(in, one));
    return parts.size() > 1 ? parts : document_parts{};
}

strategy_part result_part(
    const voice& in, const minutes& told, const decision& of, std::string title, std::vector<std::string> lead) {
    strategy_part part{std::move(title), std::move(lead), {}, {}};
    part.paragraphs.push_back(headline_text(in, of));
    std::ranges::move(chart_remarks(in, of), std::back_inserter(part.paragraphs));
    std::erase(part.paragraphs, "");
    const bool has_long_labels = longest_chart_label(in, of) > long_label_length;
    part.charts = result_charts(
        in, of, document_accent(told.plan.look.accent), has_long_labels ? long_label_rows_on_page : chart_rows_on_page);
    part.notes = {result_facts(in, of)};
    if (!of.why.how.empty()) part.notes.push_back(in.text(of.why.how));
    return part;
}

// A strategy has no polls, and the votes that led to its projects are in the plan itself, unless there is a budget: the
// plan then shows what that funded. A runoff is told with the vote whose tie it settled.
bool has_own_section(const minutes& told, const decision& of, const strategy_plan& plan) {
    if (!has_final_result(of) || !of.has_result() || of.plan.runoff_of) return false;
    if (plan.objectives.empty()) return true;
    const bool has_budget = std::ranges::any_of(told.decisions, [](const decision& one) {
        return has_final_result(one) && is_budget(one.plan) && has_carried_options(one.plan);
    });
    return decides(of.plan) && (has_budget || counted_projects(plan).empty() || !has_carried_options(of.plan));
}

// Whoever signs needs to know that the vote had another result first. "" if it had none.
std::string earlier_results(const voice& in, const std::vector<history_line>& history, const decision& of) {
    constexpr std::array<std::string_view, 5> kinds{"reopened", "new-round", "official-round", "annulled", "restored"};
    std::vector<std::string> sentences;
    for (const history_line& line : history)
        if (line.vote == &of && std::ranges::count(kinds, line.kind) > 0) sentences.push_back(line.text);
    if (!sentences.empty()) sentences.emplace_back(in(words::document_final_result));
    return joined(sentences, " ");
}

// The vote on the priorities, and then a chapter for each purpose of the other votes.
document_parts results_chapter(const voice& in, const minutes& told, const strategy_plan& plan) {
    document_parts parts;
    const decision* priorities = told.of(plan.item, plan.round);
    const std::vector<history_line> history = history_of(in, told);
    const auto section = [&](const decision& of, std::string title, std::string lead) {
        strategy_part part = result_part(
            in, told, of, std::move(title), {std::move(lead), decision_note(in, of), earlier_results(in, history, of)});
        for (const history_line& line : history)
            if (line.vote == &of && line.kind == "runoff" && !of.decided.runoffs.empty())
                part.paragraphs.push_back(line.text);
        std::ranges::move(vote_cautions(in, told, of), std::back_inserter(part.paragraphs));
        return part;
    };
    if (priorities != nullptr) {
        parts.push_back(
            section(*priorities, std::string(in(words::document_priorities)), question_text(in, *priorities)));
        append_parts(parts, group_sections(in, told, *priorities));
    }
    std::uint64_t decisions = 0;
    for (const auto& [purpose, name] :
        {std::pair{vote_purpose::motion, words::document_resolutions},
            std::pair{vote_purpose::selection, words::decided}, std::pair{vote_purpose::poll, words::document_polls}}) {
        document_parts votes;
        for (const decision& one : told.decisions)
            if (&one != priorities && purpose_of(one.plan) == purpose && has_own_section(told, one, plan))
                votes.push_back(subsection(plan.objectives.empty()
                        ? section(one, isolated(in.text(one.plan.title)), "")
                        : section(one, in(words::document_decision, in.number(++decisions)), question_text(in, one))));
        if (!votes.empty()) parts.push_back({std::string(in(name)), {}, {}, {}});
        append_parts(parts, std::move(votes));
    }
    return parts;
}

document_parts progress_chapter(const voice& in, const strategy_plan& plan, utc_seconds now) {
    if (!plan.is_tracked) return {};
    strategy_part updates = subsection(timeline_part(in, plan));
    updates.title = in(words::document_updates);
    return {progress_part(in, plan, now), std::move(updates)};
}

// The open issues, with the objectives whose projects all lost the vote on where to start.
strategy_part all_open_issues(const voice& in, const strategy_plan& plan) {
    strategy_part part = open_issues(in, plan);
    const auto is_proposed = [](const plan_project& one) { return !one.is_void; };
    for (const plan_objective& one : plan.objectives)
        if (plan.has_chosen && one.annulled.empty() && std::ranges::any_of(one.projects, is_proposed) &&
            std::ranges::none_of(one.projects, &plan_project::is_chosen))
            part.points.push_back(in(words::document_none_selected, quoted_name(in, in.text(one.text))));
    return part;
}

strategy_part signatures_part(const voice& in, const std::vector<std::string>& names) {
    const std::vector<int> widths(names.size(), static_cast<int>(100 / names.size()));
    return {std::string(in(words::document_signatures)), {}, {names, widths, {}, table_layout::signatures}, {}};
}

}  // namespace

strategy strategy_of(const voice& in, const minutes& told) {
    strategy all = strategy_of(in, told.strategy, true);
    const strategy_plan plan = plan_in_language(in, told.strategy);
    all.kind = in(plan.objectives.empty() ? words::document_minutes : words::document_strategy);
    all.logos = logos_of(in, told.plan.look, told.images);
    if (told.ends_early) all.warning = in(words::ends_early, in.number(told.entries));

    document_parts parts = summary_chapter(in, told, plan, all.people);
    const std::size_t summary_end = parts.size();
    append_parts(parts, progress_chapter(in, plan, told.strategy.now));
    append_parts(parts, participants_chapter(in, told));
    append_parts(parts, analysis_chapter(in, told));
    append_parts(parts, results_chapter(in, told, plan));
    append_parts(parts, project_chapters(in, told, plan));
    if (in.language() != told.strategy.language) mark_untranslated(in, told.strategy.plan, parts);
    for (const auto make : {&support_requested, &all_open_issues})
        if (strategy_part part = make(in, plan); !part.points.empty()) parts.push_back(std::move(part));
    parts.push_back(signatures_part(in, all.signatures));
    if (!plan.objectives.empty()) parts.back().paragraphs.emplace_back(in(words::document_approval));
    append_parts(parts, strategy_annexes(in, told, all.proof));
    parts[summary_end].begins_page = plan.has_chosen;  // that summary can be handed on alone
    for (strategy_part& part : parts) std::erase(part.notes, "");
    all.parts = std::move(parts);
    return all;
}

}  // namespace sawt::exporting
