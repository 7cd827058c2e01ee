// The chapters of the strategy document, in their order. A chapter for which the log has nothing is left out.
#include "server/export/accent.hpp"
#include "server/export/chart_text.hpp"
#include "server/export/html.hpp"
#include "server/export/plan_progress.hpp"
#include "server/export/sheet_text.hpp"
#include "server/export/strategy_parts.hpp"
#include "server/export/words.hpp"

#include <algorithm>
#include <iterator>

namespace sawt::exporting {

namespace {

constexpr std::size_t chart_rows_on_page = 20, long_label_rows_on_page = 10, long_label_length = 75;
constexpr std::size_t groups_in_table = 4;

using document_parts = std::vector<strategy_part>;

void append_parts(document_parts& to, document_parts more) { std::ranges::move(more, std::back_inserter(to)); }

strategy_part subsection(strategy_part part) {
    part.level = 2;
    return part;
}

document_parts summary_chapter(
    const voice& in, const minutes& told, const strategy_plan& plan, const std::string& people) {
    document_parts parts{{std::string(in(words::document_summary)), {people}, {}, {}}};
    strategy_part& summary = parts.front();
    summary.begins_page = true;
    if (told.strategy.omits_progress) summary.paragraphs.emplace_back(in(words::plan_as_adopted_is));
    if (plan.objectives.empty()) {
        summary.table = votes_table(in, told, true);
        if (summary.table.rows.empty()) summary.paragraphs.emplace_back(in(words::plan_none));
        return parts;
    }
    if (!plan.item.empty())
        summary.paragraphs.push_back(in(words::document_voted, in.number(plan.ballots), in.number(plan.voters)));
    if (plan.cost && !plan.has_chosen) summary.paragraphs.push_back(total_text(in, plan));
    parts.push_back(subsection(adopted_priorities(in, plan)));
    if (!plan.has_chosen) return parts;
    parts.push_back(subsection(chosen_projects(in, plan)));
    parts.back().table.widths = {5, 31, 19, 18, 27};
    return parts;
}

std::string merged_groups_text(const voice& in, const minutes& told, const std::vector<group_cut>& groups) {
    std::vector<std::string> names;
    for (const group_cut& cut : groups)
        for (const std::string& id : cut.merged) names.push_back(isolated(group_name(in, told.plan, id)));
    return names.empty() ? "" : in(words::small_together, joined(names, in(words::and_)));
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

category_board prepared_board(const voice& in, const swot_board& lines) {
    category_board board{{}, 2};
    for (const auto& [name, list] :
        {std::pair{words::strengths, &lines.strengths}, std::pair{words::weaknesses, &lines.weaknesses},
            std::pair{words::opportunities, &lines.opportunities}, std::pair{words::threats, &lines.threats}}) {
        board.fields.push_back({"", std::string(in(name))});
        for (const swot_line& line : *list) board.fields.back().cards.push_back({in.text(line.text), ""});
    }
    const bool is_empty = std::ranges::all_of(board.fields, [](const auto& field) { return field.cards.empty(); });
    return is_empty ? category_board{} : board;
}

// The prepared SWOT boards, and the boards that participants filled.
document_parts analysis_chapters(const voice& in, const minutes& told) {
    document_parts parts;
    const auto add = [&](const item& of, word source, category_board board) {
        if (!board.fields.empty())
            parts.push_back({isolated(in.text(of.title)), {std::string(in(source))}, {}, {}, false, std::move(board)});
    };
    for (const item& one : told.items)
        if (one.kind == item_kind::swot) add(one, words::document_prepared, prepared_board(in, one.lines));
    for (const decision& one : told.decisions)
        if (has_final_result(one)) add(one.plan, words::document_added, category_board_of(in, one));
    return parts;
}

strategy_table group_figures_table(
    const voice& in, const minutes& told, const decision& of, std::span<const group_cut> groups) {
    const int width = 16;
    strategy_table table{
        {std::string(in(words::option))}, {100 - width * static_cast<int>(groups.size())}, {}, table_layout::figures};
    std::vector<std::size_t> options;
    for (const chart_row& row : of.chart.rows)
        if (const std::size_t number = number_of(of, row.id); number > 0) {
            options.push_back(number - 1);
            table.rows.push_back({{(of.adopts(row.id) ? "★ " : "") + isolated(label_of(in, of, row.id)), "", false,
                of.is_void(row.id)}});
        }
    double most = 0;
    for (const group_cut& cut : of.groups)
        for (const group_figure& figure : cut.figures) most = std::max(most, figure.fill);
    for (const group_cut& cut : groups) {
        table.heads.push_back(group_name(in, told.plan, cut.id));
        table.widths.push_back(width);
        std::vector<sheet_cell> cells;
        cells.reserve(cut.figures.size());
        for (const group_figure& figure : cut.figures) cells.push_back(figure.value);
        const auto texts = column_texts(in, of, cells);
        for (std::size_t row = 0; row < options.size(); ++row)
            table.rows[row].push_back({.text = texts[options[row]],
                .beneath = "",
                .tint = most > 0 ? cut.figures[options[row]].fill / most : 0});
    }
    return table;
}

document_parts group_sections(const voice& in, const minutes& told, const decision& of) {
    std::vector<group_cut> groups;
    std::ranges::copy_if(of.groups, std::back_inserter(groups),
        [](const group_cut& cut) { return cut.ballots > 0 && !cut.figures.empty(); });
    if (groups.size() < 2 || of.sheet.tables.empty()) return {};
    document_parts parts{subsection({std::string(in(words::document_groups)), {}, {}, {}})};
    for (const local_text* text : {&of.why.common, &of.why.divides, &of.why.equal})
        if (!text->empty()) parts.front().paragraphs.push_back(in.text(*text));
    for (std::span<const group_cut> left(groups); !left.empty();) {
        const std::size_t tables = (left.size() + groups_in_table - 1) / groups_in_table,
                          count = (left.size() + tables - 1) / tables;
        parts.push_back({"", {}, group_figures_table(in, told, of, left.first(count)), {}});
        left = left.subspan(count);
    }
    parts.back().notes = {merged_groups_text(in, told, of.groups)};
    if (group_figures_are_places(of.plan)) parts.back().notes.emplace_back(in(words::figures_are_places));
    return parts;
}

strategy_part result_part(
    const voice& in, const minutes& told, const decision& of, std::string title, std::string lead) {
    strategy_part part{std::move(title), {std::move(lead), headline_text(in, of)}, {}, {}};
    std::ranges::move(chart_remarks(in, of), std::back_inserter(part.paragraphs));
    std::erase(part.paragraphs, "");
    const bool has_long_labels = longest_chart_label(in, of) > long_label_length;
    part.charts = result_charts(
        in, of, document_accent(told.plan.look.accent), has_long_labels ? long_label_rows_on_page : chart_rows_on_page);
    part.notes = {result_facts(in, of)};
    if (!of.why.how.empty()) part.notes.push_back(in.text(of.why.how));
    return part;
}

// The votes that led to a plan with projects are in the plan itself, and its polls are in the annex.
bool has_own_section(const decision& of, const strategy_plan& plan) {
    if (!has_final_result(of) || !of.has_result()) return false;
    if (counted_projects(plan).empty()) return true;
    const bool is_carried = std::ranges::any_of(of.plan.options, [](const option& one) { return !one.from.empty(); });
    return decides(of.plan) && !is_carried;
}

// The vote on the priorities, and then a chapter for each purpose of the other votes.
document_parts results_chapter(const voice& in, const minutes& told, const strategy_plan& plan) {
    document_parts parts;
    const decision* priorities = told.of(plan.item, plan.round);
    if (priorities != nullptr) {
        parts.push_back(result_part(
            in, told, *priorities, std::string(in(words::document_priorities)), in.text(priorities->plan.title)));
        append_parts(parts, group_sections(in, told, *priorities));
    }
    for (const auto& [purpose, name] :
        {std::pair{vote_purpose::motion, words::document_resolutions},
            std::pair{vote_purpose::selection, words::decided}, std::pair{vote_purpose::poll, words::document_polls}}) {
        document_parts votes;
        for (const decision& one : told.decisions)
            if (&one != priorities && purpose_of(one.plan) == purpose && has_own_section(one, plan))
                votes.push_back(subsection(result_part(in, told, one, isolated(in.text(one.plan.title)), "")));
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
    append_parts(parts, analysis_chapters(in, told));
    append_parts(parts, results_chapter(in, told, plan));
    append_parts(parts, project_chapters(in, told, plan));
    if (in.language() != told.strategy.language) mark_untranslated(in, told.strategy.plan, parts);
    for (const auto make : {&support_requested, &open_issues})
        if (strategy_part part = make(in, plan); !part.points.empty()) parts.push_back(std::move(part));
    parts.push_back(signatures_part(in, all.signatures));
    append_parts(parts, strategy_annexes(in, told, all.proof));
    parts[summary_end].begins_page = plan.has_chosen;  // that summary can be handed on alone
    for (strategy_part& part : parts) std::erase(part.notes, "");
    all.parts = std::move(parts);
    return all;
}

}  // namespace sawt::exporting
