// The strategy's section on where the stakeholder groups agree and differ.
#include "server/export/html.hpp"
#include "server/export/content/objective_text.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/words.hpp"

#include <algorithm>
#include <iterator>

namespace sawt::exporting {

namespace {

constexpr std::size_t portrait_groups_max = 5, landscape_groups_max = 9, differences_max = 3, named_groups_max = 2;
constexpr double gap_min = 0.2;  // of the highest figure of any group; a smaller gap is no difference worth a sentence

bool counts_points(const decision& of) { return traits_of(of.plan.method)->unit == "points"; }

// The groups whose figure for an option is that of `like`: "Tanneries (40% of the points)".
std::string groups_like(const voice& in, const minutes& told, const decision& of, std::span<const group_cut> groups,
    std::size_t option, const group_figure& like) {
    std::vector<std::string> names;
    for (const group_cut& cut : groups)
        if (cut.figures[option].fill == like.fill)
            names.push_back(in(words::difference_group, quoted_name(in, group_name(in, told.plan, cut.id))));
    std::string text = names.size() > named_groups_max ? in(words::difference_groups, rational(names.size()))
                                                       : joined(names, in(words::and_));
    if (const auto* share = std::get_if<sheet_share>(&like.value))
        text.append(" (").append(share_text(in, counts_points(of), to_percent(share->of_one))).append(")");
    return text;
}

// The options with the widest gaps between the group that supports them most and the one that supports them least.
std::vector<std::string> main_differences(
    const voice& in, const minutes& told, const decision& of, std::span<const group_cut> groups) {
    struct difference {
        std::size_t option;
        const group_figure *least, *most;
        double gap() const { return most->fill - least->fill; }
    };
    std::vector<difference> all;
    double highest = 0;
    for (std::size_t option = 0; option < of.plan.option_ids.size(); ++option) {
        const auto has_figure = [&](const group_cut& cut) {
            return !cell_text(in, of, cut.figures[option].value).empty();
        };
        if (of.is_void(of.plan.option_ids[option]) || !std::ranges::all_of(groups, has_figure)) continue;
        const auto [least, most] =
            std::ranges::minmax_element(groups, {}, [&](const group_cut& cut) { return cut.figures[option].fill; });
        all.push_back({option, &least->figures[option], &most->figures[option]});
        highest = std::max(highest, all.back().most->fill);
    }
    std::ranges::stable_sort(all, std::greater{}, &difference::gap);
    std::vector<std::string> sentences;
    for (const difference& one : all) {
        if (sentences.size() == differences_max || one.gap() <= gap_min * highest) break;
        const std::string most = in(words::difference_most, quoted_name(in, in.text(of.plan.options[one.option].text)),
            groups_like(in, told, of, groups, one.option, *one.most));
        sentences.push_back(
            in(words::difference_least, most, groups_like(in, told, of, groups, one.option, *one.least)));
    }
    return sentences;
}

strategy_table group_figures_table(
    const voice& in, const minutes& told, const decision& of, std::span<const group_cut> groups) {
    const int width = std::min(16, 72 / static_cast<int>(groups.size()));
    strategy_table table{
        {std::string(in(words::option))}, {100 - width * static_cast<int>(groups.size())}, {}, table_layout::figures};
    std::vector<std::size_t> options;
    for (const chart_row& row : of.chart.rows)
        if (const std::size_t number = number_of(of, row.id); number > 0) {
            options.push_back(number - 1);
            table.rows.push_back({{(of.adopts(row.id) ? "★ " : "") + isolated(label_of(in, of, row.id)), "", false,
                of.is_void(row.id)}});
        }
    const unsigned decimals = group_figure_decimals(of);
    double most = 0;
    for (const group_cut& cut : of.groups)
        for (const group_figure& figure : cut.figures) most = std::max(most, figure.fill);
    for (const group_cut& cut : groups) {
        table.heads.push_back(group_name(in, told.plan, cut.id));
        table.widths.push_back(width);
        const auto texts = group_figure_texts(in, of, cut, decimals);
        for (std::size_t row = 0; row < options.size(); ++row)
            table.rows[row].push_back({.text = texts[options[row]],
                .beneath = "",
                .tint = most > 0 ? cut.figures[options[row]].fill / most : 0});
    }
    return table;
}

// For more groups than a page has columns: each option's figures as a list in one cell.
strategy_table as_lists(const voice& in, const strategy_table& figures) {
    strategy_table table{{figures.heads.front(), std::string(in(words::document_groups))}, {30, 70}, {}};
    for (const auto& row : figures.rows) {
        std::vector<std::string> entries;
        for (std::size_t at = 1; at < row.size(); ++at)
            if (!row[at].text.empty()) entries.push_back(in(words::pair, isolated(figures.heads[at]), row[at].text));
        table.rows.push_back({row.front(), plain_cell(joined(entries, " · "))});
    }
    return table;
}

}  // namespace

std::string merged_groups_text(const voice& in, const minutes& told, const std::vector<group_cut>& groups) {
    std::vector<std::string> names;
    for (const group_cut& cut : groups)
        for (const std::string& id : cut.merged) names.push_back(isolated(group_name(in, told.plan, id)));
    return names.empty() ? "" : in(words::small_together, joined(names, in(words::and_)));
}

std::vector<strategy_part> group_sections(const voice& in, const minutes& told, const decision& of) {
    std::vector<group_cut> groups;
    std::ranges::copy_if(of.groups, std::back_inserter(groups),
        [](const group_cut& cut) { return cut.ballots > 0 && !cut.figures.empty(); });
    if (groups.size() < 2 || of.sheet.tables.empty()) return {};
    std::vector<strategy_part> parts{{std::string(in(words::document_groups)), {}, {}, {}}};
    parts.front().level = 2;
    parts.front().points = main_differences(in, told, of, groups);
    // What other weights would do is worked out from the ballots alone, which misleads once a tie was settled.
    const bool is_settled_tie = !of.decided.runoffs.empty() || of.decided.tie_break;
    for (const local_text* text : {&of.why.common, &of.why.equal, &of.why.robust})
        if (!text->empty() && (text == &of.why.common || !is_settled_tie))
            parts.front().paragraphs.push_back(in.text(*text));
    strategy_table table = group_figures_table(in, told, of, groups);
    const bool has_columns = groups.size() <= landscape_groups_max;
    parts.push_back({"", {}, has_columns ? std::move(table) : as_lists(in, table), {}});
    for (strategy_part& part : parts) part.is_landscape = has_columns && groups.size() > portrait_groups_max;
    parts.back().notes = {merged_groups_text(in, told, of.groups)};
    if (group_figures_are_places(of.plan)) parts.back().notes.emplace_back(in(words::figures_are_places));
    if (traits_of(of.plan.method)->has_shares)
        parts.back().notes.emplace_back(in(counts_points(of) ? words::figures_are_points : words::figures_are_votes));
    return parts;
}

}  // namespace sawt::exporting
