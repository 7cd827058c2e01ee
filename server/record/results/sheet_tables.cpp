// The tables behind a result, by its form: what stands under the pictures of report and wall and in the workbook.
#include "sheet_number.hpp"
#include "sheet_reading.hpp"

#include "server/record/counting/majority_rule.hpp"
#include "server/record/counting/weighted_distribution.hpp"

#include <algorithm>
#include <cmath>
#include <map>

namespace sawt {

using nlohmann::json;

namespace {

constexpr std::int64_t classes_max = 21;  // values of a scale that get a column each
constexpr std::int64_t classes = 10;      // of a longer scale

sheet_words word(std::string_view key) { return {key}; }

sheet_table table_of(const sheet_reading& in, std::string_view caption, std::vector<sheet_cell> heads) {
    sheet_table table{caption, std::move(heads), {}, 0, 0, {}};
    for (const std::string& option : in.options()) table.rows.push_back({option, {}});
    return table;
}

// Whether every row has the same member of `stats`, as a parameter asked for.
bool has_stats(const sheet_reading& in, std::string_view member) {
    const auto options = in.options();
    return !options.empty() && in.told({"stats", options.front(), member}) != nullptr;
}

sheet_table sums(const sheet_reading& in) {
    sheet_table table = table_of(in, "result", {word(in.unit())});
    table.charted = 1;
    const auto is_wins = in.unit() == "wins";
    // An estimate of strength has no unit of its own.
    if (is_wins && in.told({"estimable"}) != nullptr) table.heads.front() = word("ability");
    const bool intervals = has_stats(in, "low"), means = has_stats(in, "mean"), duels = has_stats(in, "wins");
    // A share of the votes cast would be mistaken for a share of those present, or of all members.
    const bool shows_shares = in.has_shares() && majority_in(in.vote().params).base == majority_base::cast;
    if (shows_shares) table.heads.emplace_back(word("share"));
    if (intervals) table.heads.emplace_back(word("interval"));
    if (means) table.heads.emplace_back(word("mean"));
    if (duels) table.heads.insert(table.heads.end(), {word("won"), word("lost")});
    const rational base = in.number({"base", "value"}).value_or(0);
    for (sheet_row& row : table.rows) {
        const auto score = in.score(row.id);
        row.cells.push_back(in.has_shares() ? sheet_cell(score.value_or(0)) : in.score_cell(row.id));
        if (shows_shares) row.cells.emplace_back(sheet_share{base > 0 ? rational(score.value_or(0) / base) : 0});
        if (intervals) {
            const auto low = in.number({"stats", row.id, "low"}), high = in.number({"stats", row.id, "high"});
            row.cells.push_back(low && high ? sheet_cell(sheet_span{*low, *high, true}) : sheet_cell());
        }
        if (means) row.cells.push_back(in.cell({"stats", row.id, "mean"}));
        if (duels) {
            row.cells.push_back(in.cell({"stats", row.id, "wins"}));
            row.cells.push_back(in.cell({"stats", row.id, "losses"}));
        }
    }
    return table;
}

weighted_distribution distribution_of(const std::map<std::int64_t, rational>& ratings) {
    big_int unit = 1;
    for (const auto& [value, weight] : ratings) unit = lcm(unit, denominator(weight));
    weighted_distribution all(unit);
    for (const auto& [value, weight] : ratings) all.append(value, numerator(rational(weight * unit)));
    return all;
}

// A column for each value, or for a tenth of a long scale; grades with the best first, numbers from the lowest.
sheet_table spread(const sheet_reading& in) {
    const rating_scale& scale = in.scale();
    sheet_table table = table_of(in, scale.grades.empty() ? "ratings_given" : "grades_given", {});
    const std::int64_t values = scale.high - scale.low + 1;
    const std::int64_t width = values <= classes_max ? 1 : (values + classes - 1) / classes;
    for (std::int64_t low = scale.low; low <= scale.high; low += width) {
        const std::int64_t high = std::min(scale.high, low + width - 1);
        if (!scale.grades.empty())
            table.heads.insert(table.heads.begin(), scale.grades[static_cast<std::size_t>(low)]);
        else if (low == high)
            table.heads.emplace_back(rational(low));
        else
            table.heads.emplace_back(sheet_span{rational(low), rational(high)});
    }
    table.charted = table.heads.size();
    for (sheet_row& row : table.rows) {
        std::vector<rational> sums(table.heads.size());
        for (const auto& [value, weight] : in.ratings(row.id))
            sums[static_cast<std::size_t>((value - scale.low) / width)] += weight;
        if (!scale.grades.empty()) std::reverse(sums.begin(), sums.end());
        row.cells.assign(sums.begin(), sums.end());
    }
    return table;
}

std::vector<sheet_table> ratings(const sheet_reading& in) {
    sheet_table table = table_of(in, "result", {word("mean"), word("median"), word("deviation"), word("agreement")});
    const bool measured = in.told({"measures"}) != nullptr;
    if (measured) table.heads.insert(table.heads.end(), {word("consensus_measure"), word("rwg")});
    table.heads.emplace_back(word("raters"));
    table.charted = 1;
    for (sheet_row& row : table.rows) {
        const auto given = distribution_of(in.ratings(row.id));
        const auto median = given.quantile(1, 2), variance = given.variance();
        row.cells.push_back(in.cell({"stats", row.id, "mean"}));
        row.cells.push_back(median ? sheet_cell(*median) : sheet_cell());
        // A root is no fraction: for showing only.
        row.cells.push_back(variance ? sheet_cell(rational(std::sqrt(to_double(*variance)))) : sheet_cell());
        auto said = rating_direction(in, row.id);
        row.cells.push_back(said ? sheet_cell(*std::move(said)) : sheet_cell());
        if (measured) {
            row.cells.push_back(in.cell({"measures", row.id, "consensus"}));
            row.cells.push_back(in.cell({"measures", row.id, "rwg"}));
        }
        row.cells.push_back(in.cell({"stats", row.id, "n"}));
    }
    return {std::move(table), spread(in)};
}

std::vector<sheet_table> grades(const sheet_reading& in) {
    sheet_table table = table_of(in, "result", {word("grade"), word("agreement")});
    for (sheet_row& row : table.rows) {
        row.cells.push_back(in.grade(row.id));
        auto said = rating_direction(in, row.id);
        row.cells.push_back(said ? sheet_cell(*std::move(said)) : sheet_cell());
    }
    return {std::move(table), spread(in)};
}

sheet_table estimates(const sheet_reading& in) {
    sheet_table table = table_of(in, "result", {word("median"), word("quartiles"), word("mean"), word("consensus")});
    const bool moved = in.told({"shift"}) != nullptr;
    if (moved) table.heads.emplace_back(word("median_shift"));
    table.heads.emplace_back(word("raters"));
    table.charted = 1;
    for (sheet_row& row : table.rows) {
        const auto q1 = in.number({"stats", row.id, "q1"}), q3 = in.number({"stats", row.id, "q3"});
        const json* consensus = in.told({"stats", row.id, "consensus"});
        row.cells.push_back(in.cell({"stats", row.id, "median"}));
        row.cells.push_back(q1 && q3 ? sheet_cell(sheet_span{*q1, *q3}) : sheet_cell());
        row.cells.push_back(in.cell({"stats", row.id, "mean"}));
        row.cells.emplace_back(word(consensus != nullptr && *consensus == json(true) ? "yes" : "no"));
        if (moved) row.cells.push_back(in.cell({"shift", row.id, "median_shift"}));
        row.cells.push_back(in.cell({"stats", row.id, "n"}));
    }
    return table;
}

sheet_table matrix(const sheet_reading& in) {
    sheet_table table = table_of(in, "result", {});
    const json none = json::array();
    const json* found = in.rule({"axes"});
    const json& axes = found != nullptr && found->is_array() ? *found : none;
    for (const json& axis : axes) {
        const json* name = find(axis, {"name"});
        table.heads.emplace_back(text_of(name != nullptr ? name : find(axis, {"id"})));
    }
    for (std::size_t i = 0; i < axes.size(); ++i) table.heads.emplace_back(word("side"));
    table.heads.emplace_back(word(in.unit()));
    table.charted_from = table.heads.size() - 1;
    table.charted = 1;
    for (sheet_row& row : table.rows) {
        for (const json& axis : axes) row.cells.push_back(in.cell({"stats", row.id, axis.value("id", std::string())}));
        std::vector<sheet_words> sides = in.quadrant(row.id);
        for (std::size_t i = 0; i < axes.size(); ++i)
            row.cells.push_back(i < sides.size() ? sheet_cell(std::move(sides[i])) : sheet_cell());
        row.cells.push_back(in.score_cell(row.id));
    }
    return table;
}

void put_places_first(const sheet_reading& in, sheet_table& table) {
    table.heads.insert(table.heads.begin(), word("place"));
    std::size_t place = 1;
    auto row = table.rows.begin();
    for (const auto& tier : in.tiers()) {
        for (std::size_t i = 0; i < tier.size(); ++i, ++row)
            row->cells.insert(row->cells.begin(), in.is_ranked() ? sheet_cell(rational(place)) : sheet_cell());
        place += tier.size();
    }
}

std::vector<sheet_table> duels(const sheet_reading& in) {
    sheet_table table = table_of(in, "result", {});
    if (in.unit() == "duels") {
        table.heads.emplace_back(word("duels"));
        for (sheet_row& row : table.rows) row.cells.push_back(in.score_cell(row.id));
    }
    put_places_first(in, table);
    std::vector<sheet_table> tables{std::move(table)};
    if (in.told({"pairwise"}) == nullptr) return tables;
    sheet_table each = table_of(in, "duels_table", {});
    const auto order = in.options();
    for (const std::string& other : order)
        each.heads.emplace_back(sheet_words{"against", {{"with", named_options{{other}}}}});
    for (sheet_row& row : each.rows)
        for (const std::string& other : order)
            row.cells.push_back(other == row.id ? sheet_cell() : in.cell({"pairwise", row.id, other}));
    tables.push_back(std::move(each));
    return tables;
}

sheet_table transfers(const sheet_reading& in) {
    const json none = json::array();
    const json* found = in.told({"rounds"});
    const json& rounds = found != nullptr && found->is_array() ? *found : none;
    sheet_table table = table_of(in, "rounds_table", {});
    for (std::size_t i = 0; i < rounds.size(); ++i)
        table.heads.emplace_back(in.has_runoff() ? word(i == 0 ? "points" : "runoff_votes")
                                                 : sheet_words{"count_round", {{"n", rational(i + 1)}}});
    table.heads.emplace_back(word("ending"));
    for (sheet_row& row : table.rows) {
        sheet_cell ending = in.wins(row.id) ? sheet_cell(in.won()) : sheet_cell();
        std::size_t nth = 0;
        for (const json& round : rounds) {
            ++nth;
            const auto votes = shown_number(find(round, {"votes", row.id}));
            row.cells.push_back(votes ? sheet_cell(*votes) : sheet_cell());
            if (ending.index() == 0 && lists(find(round, {"eliminated"}), row.id))
                ending = sheet_words{"out_in", {{"n", rational(nth)}}};
        }
        row.cells.push_back(std::move(ending));
    }
    sheet_row lapsed;
    for (const json& round : rounds) {
        const auto weight = shown_number(find(round, {"exhausted"}));
        lapsed.cells.push_back(weight ? sheet_cell(*weight) : sheet_cell());
    }
    lapsed.cells.emplace_back(word(in.has_runoff() ? "no_preference" : "exhausted"));
    if (!rounds.empty()) table.rows.push_back(std::move(lapsed));
    if (const auto quota = in.number({"quota"})) table.remarks.push_back({"quota", {{"n", *quota}}});
    return table;
}

sheet_table projects(const sheet_reading& in) {
    sheet_table table = table_of(in, "result", {word("cost"), word(in.unit()), word("ending")});
    if (const json* money = in.rule({"money"}))
        table.heads.front() = sheet_words{"cost_in", {{"money", text_of(money)}}};
    table.charted_from = 1;
    table.charted = 1;
    for (sheet_row& row : table.rows) {
        const auto cost = in.parameter({"costs", row.id});
        row.cells.push_back(cost ? sheet_cell(*cost) : sheet_cell());
        row.cells.emplace_back(in.score(row.id).value_or(0));
        row.cells.emplace_back(in.funded(row.id));
    }
    table.remarks = budget_totals(in, in.number({"spent"}).value_or(0));
    return table;
}

sheet_table committee(const sheet_reading& in) {
    sheet_table table = table_of(in, "result", {word("ending"), word(in.unit())});
    for (sheet_row& row : table.rows) {
        row.cells.emplace_back(in.chosen(row.id));
        row.cells.push_back(in.score_cell(row.id));
    }
    return table;
}

sheet_table mean_ranks(const sheet_reading& in) {
    sheet_table table = table_of(in, "result", {word("mean_rank")});
    table.charted = 1;
    for (sheet_row& row : table.rows) row.cells.push_back(in.cell({"measures", "mean_rank", row.id}));
    if (const auto w = in.number({"measures", "kendall_w"})) table.remarks.push_back({"kendall_w", {{"n", *w}}});
    return table;
}

}  // namespace

std::vector<sheet_words> budget_totals(const sheet_reading& in, const rational& spent) {
    const rational budget = in.parameter({"budget"}).value_or(0);
    return {{"spent_of", {{"n", spent}, {"of", budget}}}, {"money_left", {{"n", rational(budget - spent)}}}};
}

std::vector<sheet_table> tables_of(const sheet_reading& in) {
    switch (in.form()) {
        case result_form::sums:
        case result_form::words: return {sums(in)};
        case result_form::ratings: return ratings(in);
        case result_form::grades: return grades(in);
        case result_form::estimates: return {estimates(in)};
        case result_form::matrix: return {matrix(in)};
        case result_form::duels: return duels(in);
        case result_form::rounds: return {transfers(in)};
        case result_form::budget: return {projects(in)};
        case result_form::committee: return {committee(in)};
        case result_form::concordance: return {mean_ranks(in)};
        case result_form::histogram: return number_tables(in);
        case result_form::sheets: return {};  // the plan has them
    }
    return {};
}

}  // namespace sawt
