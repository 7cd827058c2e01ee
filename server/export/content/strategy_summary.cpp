// The strategy's summary: in sentences, and as one page.
#include "server/export/content/objective_text.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/content/swot_analysis.hpp"
#include "server/export/words.hpp"
#include "server/export/content/notice_text.hpp"
#include "server/export/content/participation_text.hpp"
#include "server/export/content/strategy_content.hpp"
#include "server/export/html.hpp"
#include "server/export/content/indicator_text.hpp"
#include "server/export/content/plan_changes.hpp"

#include <algorithm>
#include <ranges>

namespace sawt::exporting {

namespace {

// The options that could still become objectives, because they are tied or next in line for a vacant place.
std::string undecided_sentences(const voice& in, const strategy_plan& plan) {
    strategy_plan undecided;
    for (const plan_loose_end& end : plan.open)
        if (end.is == plan_loose_end::kind::tied || end.is == plan_loose_end::kind::vacant)
            undecided.open.push_back(end);
    return joined(open_issues(in, undecided).points, " ");
}

// With several votes, each question follows its own objectives. "" if there are none.
std::string objectives_sentence(const voice& in, const strategy_plan& plan) {
    const auto have_same_question = [&](const plan_objective& a, const plan_objective& b) {
        return question_text(in, plan, a) == question_text(in, plan, b);
    };
    std::vector<std::string> lists;
    std::size_t count = 0;
    for (const auto& objectives : plan.objectives | std::views::chunk_by(have_same_question)) {
        std::vector<std::string> names;
        for (const plan_objective& one : objectives)
            if (one.annulled.empty()) names.push_back(quoted_name(in, in.text(one.text)));
        if (names.empty()) continue;
        count += names.size();
        const std::string question = question_text(in, plan, objectives.front());
        lists.push_back(joined(names, in(words::and_)) + (question.empty() ? "" : " (" + question + ")"));
    }
    if (count == 0) return {};
    return joined_nonempty(
        {in(words::summary_objectives, rational(count), joined(lists, " · ")), agreement_lines(in, plan)}, " ");
}

std::string voters_sentence(const voice& in, const strategy_plan& plan) {
    return plan.priority_votes.size() == 1 ? in(words::summary_voted, rational(plan.ballots)) : "";
}

// Why the plan has more objectives than its vote had places.
std::string added_places_text(const voice& in, const strategy_plan& plan) {
    std::vector<std::string> sentences;
    for (const plan_notices& vote : plan.notices)
        for (const notice& one : vote.notices)
            if (one.kind == "places-added") sentences.push_back(content::notice_text(in, one));
    return joined(sentences, " ");
}

// The kinds of content that the organisers added; "" for none.
std::string added_content(const voice& in, const strategy_plan& plan) {
    std::vector<const plan_details*> all{&plan.added.goal};
    for (const plan_objective& one : plan.objectives) all.push_back(&one.details);
    const auto any_has = [&](auto member) {
        return std::ranges::any_of(all, [&](const plan_details* one) { return !(one->*member).empty(); });
    };
    // A project's first indicator may be its working group's answer.
    bool has_indicators = any_has(&plan_details::indicators);
    for (const plan_project* one : planned_projects(plan)) {
        all.push_back(&one->details);
        has_indicators = has_indicators || one->details.indicators.size() > 1;
    }
    const bool has_targets = std::ranges::any_of(all, [](const plan_details* one) {
        return std::ranges::any_of(one->indicators, [](const plan_indicator& each) { return !each.targets.empty(); });
    });
    std::vector<std::string> names;
    for (const auto& [is_there, name] : {std::pair{!plan.added.background.empty(), words::background},
             {any_has(&plan_details::description), words::description}, {has_indicators, words::indicators},
             {has_targets, words::indicator_target}, {any_has(&plan_details::start), words::period},
             {any_has(&plan_details::funding), words::funding_sources}, {any_has(&plan_details::risks), words::risks},
             {!plan.added.governance.empty(), words::governance}})
        if (is_there) names.emplace_back(in(name));
    return joined(names, " · ");
}

std::vector<std::string> without_empty(std::vector<std::string> texts) {
    std::erase(texts, "");
    return texts;
}

std::string as_paragraph(std::vector<std::string> sentences) {
    return joined(without_empty(std::move(sentences)), " ");
}

strategy_table key_figures(const voice& in, const strategy_record& told, const strategy_plan& plan) {
    strategy_table table{{}, {}, {{}}, table_layout::key_figures};
    const auto add = [&](std::string figure, word label) {
        table.heads.push_back(std::move(figure));
        table.rows.front().push_back(plain_cell(in(label)));
    };
    const auto objectives =
        std::ranges::count_if(plan.objectives, [](const plan_objective& one) { return one.annulled.empty(); });
    add(in.number(told.plan_attendance().people), words::people_joined);
    add(in.number(static_cast<std::uint64_t>(objectives)), words::plan_objectives);
    if (const std::uint64_t projects = plan.totals.projects; projects > 0)
        add(in.number(projects),
            plan.has_chosen && has_rooms_projects(plan) ? words::plan_selected : words::objective_projects);
    const bool has_total = plan.totals.cost && plan.totals.uncosted == 0;
    table.widths.assign(table.heads.size(), has_total ? 20 : static_cast<int>(100 / table.heads.size()));
    if (!has_total) return table;
    add(cost_text(in, *plan.totals.cost, plan.money), words::plan_cost);
    if (const std::string approved = approved_total_note(in, plan, plan.money); !approved.empty())
        table.rows.front().back().text += "\n" + approved;
    table.widths.push_back(100 - 20 * static_cast<int>(table.widths.size()));
    return table;
}

// An objective's first target takes the place of its support, which its chapter has. Projects, targets and support are
// listed while all fit on the page.
strategy_part objectives_overview(const voice& in, const strategy_plan& plan) {
    constexpr std::size_t lines_max = 16, objectives_with_targets_max = 7;
    strategy_part part = subsection(adopted_priorities(in, plan));
    const bool lists_projects = plan.objectives.size() + plan.totals.projects <= lines_max;
    const bool is_long = plan.objectives.size() > objectives_with_targets_max;
    const bool has_targets = !is_long &&
        std::ranges::any_of(plan.objectives, [](const plan_objective& one) { return !one.details.indicators.empty(); });
    if (has_targets) part.table.heads.back() = in(words::indicator_target);
    if (is_long) part.table.heads.pop_back();
    if (is_long) part.table.widths = {5, 95};
    for (std::size_t at = 0; at < plan.objectives.size(); ++at) {
        const plan_objective& one = plan.objectives[at];
        auto& row = part.table.rows[at];
        std::vector<std::string> lines{row[1].beneath};
        for (const plan_project& project : one.projects)
            if (project.is_active() && lists_projects) lines.push_back(numbered_title(in, project));
        row[1].beneath = joined(without_empty(std::move(lines)), "\n");
        row[1].is_strong = !is_long;
        if (is_long) row.pop_back();
        if (!has_targets) continue;
        row[2] = {};
        if (one.details.indicators.empty()) continue;
        const plan_indicator& first = one.details.indicators.front();
        const std::string target = target_text(in, first);
        row[2] = lists_projects || target.empty() ? strategy_cell{first.name, target}
                                                  : plain_cell(in(words::pair, isolated(first.name), target));
    }
    return part;
}

}  // namespace

std::string projects_sentences(const voice& in, const strategy_plan& plan) {
    const auto written_for = [](const std::vector<plan_objective>& priorities) {
        std::uint64_t count = 0;
        for (const plan_objective& one : priorities)
            for (const plan_project& project : one.projects)
                if (one.annulled.empty() && !project.table.empty() && project.origin == project_origin::working_group)
                    ++count;
        return count;
    };
    const std::uint64_t not_adopted = written_for(plan.not_adopted),
                        proposed = written_for(plan.objectives) + not_adopted;
    std::vector<std::string> sentences;
    if (proposed > 0) sentences.push_back(in(words::summary_proposed, rational(proposed)));
    if (not_adopted > 0) sentences.push_back(in(words::summary_not_adopted, rational(not_adopted)));
    const auto chosen = std::ranges::count(planned_projects(plan), true, &plan_project::is_chosen);
    if (proposed > 1 && not_adopted == 0 && std::cmp_equal(chosen, proposed))
        sentences.emplace_back(in(words::summary_none_left_out));
    else if (chosen > 0)
        sentences.push_back(in(words::summary_selected, rational(chosen)));
    sentences.push_back(review_projects_text(in, plan));
    sentences.push_back(organisers_changes_text(in, plan));
    sentences.push_back(dropped_projects_text(in, plan));
    sentences.push_back(declined_decisions_text(in, plan));
    return joined_nonempty(std::move(sentences), " ");
}

std::string attendance_text(const voice& in, const strategy_record& told) {
    return told.held > 0 ? content::attendance_sentences(in, told.plan_attendance(), told.held) : "";
}

std::vector<strategy_part> summary_page(const voice& in, const strategy_record& told, const strategy_plan& plan) {
    std::vector<strategy_part> parts{{std::string(in(words::document_summary)), {}, key_figures(in, told, plan), {}}};
    parts.front().callout = vision_cell(in, plan);
    if (const std::string period = period_text(in, plan.added.start, plan.added.end); !period.empty())
        parts.front().paragraphs.push_back(in(words::pair, in(words::period), period));
    append_parts(parts, split_by_vote(in, plan, objectives_overview(in, plan)));
    if (strategy_part part = funding_request_part(in, plan, false); !part.paragraphs.empty())
        parts.push_back(subsection(std::move(part)));
    strategy_part decided = subsection(how_decided_part(in, told, plan));
    decided.paragraphs = without_empty({as_paragraph(decided.paragraphs),
        as_paragraph(content::plan_note_texts(in, plan, content::plan_notes::about_annulled_votes))});
    parts.push_back(std::move(decided));
    return parts;
}

strategy_part how_decided_part(const voice& in, const strategy_record& told, const strategy_plan& plan) {
    strategy_part part{std::string(in(words::how_decided)),
        without_empty({attendance_text(in, told), voters_sentence(in, plan), added_places_text(in, plan),
            projects_sentences(in, plan)}),
        {}, {}};
    const bool are_projects_from_room = plan.expects_projects && organisers_changes_text(in, plan).empty();
    if (const std::string added = added_content(in, plan); !added.empty())
        part.notes.push_back(
            std::string(in(are_projects_from_room ? words::who_decided : words::who_decided_objectives)) + " " +
            in(words::who_added, added));
    return part;
}

strategy_part written_summary(const voice& in, const strategy_record& told, const strategy_plan& plan) {
    const std::string total =
        plan.totals.cost && !plan.has_chosen ? total_text(in, plan) : "";  // else their table has it
    return {std::string(in(words::document_summary)),
        without_empty(
            {as_paragraph({attendance_text(in, told), voters_sentence(in, plan), objectives_sentence(in, plan)}),
                as_paragraph({projects_sentences(in, plan), total})}),
        {}, {}};
}

std::vector<std::string> summary_points(const voice& in, const strategy_plan& plan) {
    const std::string vision = vision_cell(in, plan).text;
    return without_empty({vision.empty() ? "" : in(words::pair, in(words::vision), isolated(vision)),
        voters_sentence(in, plan), objectives_sentence(in, plan), undecided_sentences(in, plan),
        projects_sentences(in, plan), total_text(in, plan)});
}

std::string question_text(const voice& in, const decision& of) {
    return in(words::document_question, quoted_name(in, in.text(of.plan.title)));
}

}  // namespace sawt::exporting
