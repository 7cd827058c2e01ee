// The strategy's section on where the stakeholder groups agree and differ.
#include "server/export/html.hpp"
#include "server/export/content/objective_text.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/words.hpp"

#include <sawt/group_order.hpp>

#include <algorithm>
#include <iterator>

namespace sawt::exporting {

namespace {

constexpr std::size_t portrait_groups_max = 5, landscape_groups_max = 9;

bool counts_points(const decision& of) { return traits_of(of.plan.method)->unit == "points"; }

// The findings in the words that the screens use.
class findings_writer {
public:
    findings_writer(const voice& in, const minutes& told, const decision& of, const group_findings& found)
        : in_(in), told_(told), of_(of), found_(found) {}

    std::vector<std::string> points() const {
        std::vector<std::string> all;
        if (!found_.support.empty()) all.push_back(support());
        if (found_.compares_groups)
            all.push_back(found_.difference.empty() ? std::string(in_(words::finding_no_difference)) : difference());
        for (const option_finding& one : found_.first_choices)
            all.push_back(point(words::finding_first_choice, {one},
                in_(one.is_joint ? words::finding_joint_first_of : words::finding_first_of, names(one.most))));
        return all;
    }

private:
    std::string support() const {
        const option_finding& first = found_.support.front();
        if (found_.people == 0)
            return point(words::finding_shared, found_.support, in_(words::finding_least, figure(first, first.least)));
        return point(words::finding_support, found_.support,
            in_(words::agreed_sentence,
                in_(words::plan_gave_points, rational(found_.people), in_.number(found_.ballots))));
    }

    std::string difference() const {
        const option_finding& first = found_.difference.front();
        return point(words::finding_difference, found_.difference,
            in_(words::finding_gap, figure(first, first.most), figure(first, first.least)));
    }

    std::string point(word label, const std::vector<option_finding>& tied, const std::string& sentence) const {
        std::vector<std::string> titles;
        titles.reserve(tied.size());
        for (const option_finding& one : tied)
            titles.push_back(quoted_name(in_, in_.text(of_.plan.options[one.option].text)));
        const std::vector<std::string> others(titles.begin() + 1, titles.end());
        return joined_nonempty({in_(words::finding_about, in_(label), titles.front()), sentence,
                                   others.empty() ? "" : in_(words::finding_tied, joined(others, in_(words::and_)))},
            " ");
    }

    std::string names(const std::vector<std::size_t>& groups) const {
        std::vector<std::string> all;
        all.reserve(groups.size());
        for (const std::size_t group : groups) all.push_back(group_name(in_, told_.plan, found_.groups[group].id));
        return name_list(in_, all);
    }

    // "Tanneries (40% of the points)"
    std::string figure(const option_finding& about, const std::vector<std::size_t>& groups) const {
        const sheet_cell& value = found_.groups[groups.front()].figures[about.option].value;
        const auto* share = std::get_if<sheet_share>(&value);
        const std::string text = share == nullptr ? cell_text(in_, of_, value)
                                                  : share_text(in_, counts_points(of_), to_percent(share->of_one));
        return names(groups) + " (" + text + ")";
    }

    const voice& in_;
    const minutes& told_;
    const decision& of_;
    const group_findings& found_;
};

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
    // A column that lacks some of its group's ballots must not pass for the whole group.
    const bool gives_sizes = std::ranges::any_of(
        of.groups, [](const group_cut& cut) { return std::ranges::contains(cut.merged, ungrouped_ballots); });
    for (const group_cut& cut : groups) {
        table.heads.push_back(group_name(in, told.plan, cut.id) +
            (gives_sizes ? " (" + in(words::vote_count, rational(cut.ballots)) + ")" : ""));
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
    if (of.findings) parts.front().points = findings_writer(in, told, of, *of.findings).points();
    // What other weights would do is worked out from the ballots alone, which misleads once a tie was settled.
    const bool is_settled_tie = !of.decided.runoffs.empty() || of.decided.tie_break;
    for (const local_text* text : {&of.why.equal, &of.why.robust})
        if (!text->empty() && !is_settled_tie) parts.front().paragraphs.push_back(in.text(*text));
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
