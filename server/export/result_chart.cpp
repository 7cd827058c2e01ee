#include "server/export/result_chart.hpp"

#include "server/export/category_board.hpp"
#include "server/export/html.hpp"
#include "server/export/sheet_text.hpp"
#include "server/export/words.hpp"

#include <algorithm>
#include <cmath>

namespace sawt::exporting {

namespace {

std::optional<double> charted_value(const sheet_cell& cell) {
    if (const auto* number = std::get_if<rational>(&cell)) return std::round(to_double(*number) * 100) / 100;
    if (const auto* share = std::get_if<sheet_share>(&cell)) return std::round(to_double(share->of_one) * 1e4) / 1e4;
    return std::nullopt;
}

// Ranked methods and committees name no column to chart. Their bars are those of the projector: the duels that an
// option won, its votes in its last round, or its score.
sheet_table charted_table(const sheet& of) {
    const auto found = std::ranges::find_if(of.tables, [](const sheet_table& table) { return table.charted > 0; });
    if (found != of.tables.end()) return *found;
    sheet_table table{"", {sheet_words{"votes"}}, {}, 0, 1};
    for (const sheet_line& line : of.lines)
        if (!line.notes.empty() && line.notes.front().key == "beats") {
            table.heads = {sheet_words{"duels"}};
            table.rows.push_back({line.id, {std::get<rational>(line.notes.front().with.front().second)}});
        } else if (charted_value(line.value)) {
            table.rows.push_back({line.id, {line.value}});
        }
    if (!table.rows.empty() || of.tables.front().heads.empty()) return table;
    table = of.tables.front();
    table.charted_from = table.heads.size() - 1;
    table.charted = 1;
    return table;
}

// Merged ideas are one bar, as on the projector.
result_chart ideas_chart(const voice& in, const decision& of, result_chart chart, std::size_t rows_max) {
    chart.all_series.resize(1);
    for (const idea_stack& stack : stacks_of(of)) {
        if (chart.categories.size() == rows_max) break;
        chart.categories.push_back({label_of(in, of, stack.texts.front())});
        chart.all_series.front().values.push_back(charted_value(stack.ideas));
    }
    return chart;
}

}  // namespace

std::string ballots_text(const voice& in, const decision& of) {
    return of.voters == 0 ? in.number(of.ballots) : in(words::n_of_m, in.number(of.ballots), in.number(of.voters));
}

std::string result_facts(const voice& in, const decision& of) {
    return std::string(method_name(in, of.plan.method)) + " · " +
        in(words::pair, in(words::ballots), ballots_text(in, of)) + " · " +
        in(words::pair, in(words::check_code), isolated(of.check));
}

bool has_final_result(const decision& of) {
    return of.speaks && of.status == item_status::closed && !of.is_void() && !is_by_tables(of.plan);
}

std::vector<result_chart> result_charts(const voice& in, const decision& of, std::size_t rows_max) {
    if (!of.has_result() || of.sheet.tables.empty()) return {};
    const sheet_table table = charted_table(of.sheet);
    if (table.rows.empty()) return {};
    result_chart empty{in.text(of.plan.title), {}, {}, false, stacks_best_first(table)};
    for (std::size_t i = 0; i < table.charted; ++i)
        empty.all_series.push_back({without_isolates(cell_text(in, of, table.heads[table.charted_from + i])), {}});
    if (of.plan.options.empty()) return {ideas_chart(in, of, std::move(empty), rows_max)};

    const std::size_t count = (table.rows.size() + rows_max - 1) / rows_max;
    std::vector<result_chart> charts(count, empty);
    for (std::size_t row = 0; row < table.rows.size(); ++row) {
        result_chart& chart = charts[row * count / table.rows.size()];
        const auto& [id, cells] = table.rows[row];
        const std::string label = id.empty() ? cell_text(in, of, cells.front()) : label_of(in, of, id);
        chart.categories.push_back({of.is_void(id) ? in(words::void_mark, label) : label, of.adopts(id)});
        for (std::size_t i = 0; i < table.charted; ++i) {
            const sheet_cell& cell = cells[table.charted_from + i];
            chart.all_series[i].values.push_back(charted_value(cell));
            chart.are_shares = chart.are_shares || std::holds_alternative<sheet_share>(cell);
        }
    }
    return charts;
}

}  // namespace sawt::exporting
