// The tables of a result: a line for each option, with its picture, its figures, and those of the stakeholder groups
// beside them where the page is wide enough, else in a table of their own.
#include "server/export/accent.hpp"
#include "server/export/content/participation_text.hpp"
#include "server/export/content/chart_text.hpp"
#include "server/export/html.hpp"
#include "server/export/html/pictures.hpp"
#include "server/export/html/report_parts.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/words.hpp"
#include "server/export/content/reasons_text.hpp"

#include <algorithm>
#include <iterator>

namespace sawt::exporting {

namespace {

constexpr std::size_t across_max = 11;  // columns of figures that A4 has room for beside the names of options
constexpr std::size_t terms_max = 60;   // of words; whoever wants more has the sheets

struct column {
    struct cell {
        std::string html;
        std::string looks = {};  // classes of the style sheet
    };
    std::string head;
    std::string_view looks;
    std::vector<cell> cells;  // by row
    std::size_t width = 1;    // in columns of figures
};

// The option that a column is about, where each is about one: "against Laboratory".
const std::string* option_of(const sheet_cell& head) {
    const auto* words = std::get_if<sheet_words>(&head);
    if (words == nullptr || words->with.size() != 1) return nullptr;
    const auto* options = std::get_if<named_options>(&words->with.front().second);
    return options == nullptr ? nullptr : &options->ids.front();
}

// Whether this column has the values that the chart draws.
bool is_charted(const sheet_cell& head, const chart_model& chart) {
    const auto* words = std::get_if<sheet_words>(&head);
    return words != nullptr && words->key == chart.layout.unit;
}

std::vector<column> columns_of(const voice& in, const decision& of, const sheet_table& table) {
    std::vector<column> columns;
    for (std::size_t i = 0; i < table.heads.size(); ++i) {
        std::vector<sheet_cell> cells;
        for (const sheet_row& row : table.rows) cells.push_back(row.cells[i]);
        const bool is_text = std::any_of(cells.begin(), cells.end(), [](const sheet_cell& cell) {
            return std::holds_alternative<sheet_words>(cell) || std::holds_alternative<local_text>(cell);
        });
        const bool is_wide = is_text || option_of(table.heads[i]) != nullptr;
        column made{prose(cell_text(in, of, table.heads[i])), is_text ? "" : "num", {}, is_wide ? 2u : 1u};
        const auto texts = column_texts(in, of, cells);
        for (std::size_t row = 0; row < texts.size(); ++row) {
            made.cells.push_back(
                {texts[row].empty() && is_charted(table.heads[i], of.chart) ? "–" : prose(texts[row])});
            const auto* votes = std::get_if<rational>(&cells[row]);
            const auto* other = option_of(table.heads[i]) ? std::get_if<rational>(&table.rows[i].cells[row]) : nullptr;
            if (votes != nullptr && other != nullptr && *votes > *other) made.cells.back().looks = "won";
        }
        columns.push_back(std::move(made));
    }
    return columns;
}

// Tinted by how much of the longest bar each figure is, so that what a group likes best is seen at once.
std::vector<column> group_columns(const voice& in, const minutes& told, const decision& of, const sheet_table& table) {
    std::vector<column> columns;
    const unsigned decimals = group_figure_decimals(of);
    double most = 0;
    for (const group_cut& cut : of.groups)
        for (const group_figure& figure : cut.figures) most = std::max(most, figure.fill);
    for (const group_cut& cut : of.groups) {
        if (cut.ballots == 0 || cut.figures.empty()) continue;
        const std::uint64_t people = asks_for_number(of.plan) ? cut.answers : cut.ballots;
        column made{bdi(group_name(in, told.plan, cut.id)) + "<br><small>" +
                escaped(content::out_of_text(in, people, cut.voters)) + "</small>",
            "group", {}};
        const auto texts = group_figure_texts(in, of, cut, decimals);
        for (const sheet_row& row : table.rows) {
            const std::size_t option = number_of(of, row.id);
            if (option == 0) {
                made.cells.emplace_back();
                continue;
            }
            const double fill = most > 0 ? cut.figures[option - 1].fill / most : 0;
            made.cells.push_back({prose(texts[option - 1]), "tone" + std::to_string(static_cast<int>(fill * 8 + 0.5))});
        }
        columns.push_back(std::move(made));
    }
    if (columns.size() < 2) columns.clear();  // it would say the same again
    return columns;
}

std::string row_head(const voice& in, const decision& of, const std::string& option) {
    if (option.empty()) return "<th scope=\"row\"></th>";
    const chart_row* row = of.chart.find(option);
    const std::string mark = row == nullptr ? "" : row_mark(in, of.chart, *row);
    const std::string tie = row == nullptr ? "" : tie_text(in, *row);
    return "<th scope=\"row\">" + (mark.empty() ? "" : "<span class=\"n\">" + mark + "</span> ") +
        struck_if(of.is_void(option), bdi(label_of(in, of, option))) +
        (of.adopts(option) ? " <span class=\"star\">★</span>" : "") +
        (tie.empty() ? "" : " <small>(" + escaped(tie) + ")</small>") + "</th>";
}

std::string attribute(std::string_view name, std::string_view value) {
    return value.empty() ? std::string() : " " + std::string(name) + "=\"" + escaped(value) + "\"";
}

std::string table_html(const voice& in, const decision& of, std::string_view caption,
    const std::vector<sheet_row>& rows, std::span<const column> columns) {
    std::string html = "<table class=\"result\">" +
        (caption.empty() ? "" : "<caption>" + escaped(caption) + "</caption>") + "<thead><tr><th scope=\"col\">" +
        escaped(asks_for_number(of.plan) ? "" : in(words::option)) + "</th>";
    for (const column& one : columns)
        html += "<th scope=\"col\"" + attribute("class", one.looks) + ">" + one.head + "</th>";
    html += "</tr></thead><tbody>";
    for (std::size_t row = 0; row < rows.size(); ++row) {
        html += "<tr" + attribute("data-option", rows[row].id) + (of.adopts(rows[row].id) ? " class=\"leads\">" : ">") +
            row_head(in, of, rows[row].id);
        for (const column& one : columns) {
            const std::string looks =
                std::string(one.looks) + (one.cells[row].looks.empty() ? "" : " " + one.cells[row].looks);
            html += "<td" + attribute("class", looks) + ">" + one.cells[row].html + "</td>";
        }
        html += "</tr>";
    }
    return html + "</tbody></table>";
}

// As many tables as the width of the page asks for.
std::string tables_html(const voice& in, const decision& of, std::string_view caption,
    const std::vector<sheet_row>& rows, std::span<const column> columns) {
    std::string html;
    do {
        std::size_t taken = 0, width = 0;
        while (taken < columns.size() && (taken == 0 || width + columns[taken].width <= across_max))
            width += columns[taken++].width;
        html += table_html(in, of, caption, rows, columns.first(taken));
        columns = columns.subspan(taken);
    } while (!columns.empty());
    return html;
}

std::size_t columns_width(std::span<const column> columns) {
    std::size_t width = 0;
    for (const column& one : columns) width += one.width;
    return width;
}

// What voters wrote needs no lines of its own.
std::string terms_html(const voice& in, const decision& of, const sheet_table& table) {
    std::string html = "<p class=\"terms\">";
    const std::size_t shown = std::min(terms_max, table.rows.size());
    for (std::size_t i = 0; i < shown; ++i)
        html += (i > 0 ? " · " : "") + bdi(label_of(in, of, table.rows[i].id)) + " <b>" +
            escaped(cell_text(in, of, table.rows[i].cells.front())) + "</b>";
    if (table.rows.size() > shown) html += " " + escaped(in(words::and_more, in.number(table.rows.size() - shown)));
    return html + "</p>";
}

// Rows that are no option stay at the end.
sheet_table in_chart_order(sheet_table table, const chart_model& chart) {
    std::ranges::stable_sort(
        table.rows, {}, [&](const sheet_row& row) { return std::ranges::find(chart.rows, row.id, &chart_row::id); });
    return table;
}

// The bars, and their values unless the table has those already.
std::vector<column> chart_columns(
    const voice& in, const decision& of, const sheet_table& table, const std::string& accent) {
    const chart_model& chart = of.chart;
    if (chart.layout.kind == chart_kind::plane) return {};
    column bars{"", "picture", {}, 2}, values{escaped(in.sheet(chart.layout.unit)), "num", {}};
    for (const sheet_row& line : table.rows) {
        const chart_row* row = chart.find(line.id);
        bars.cells.push_back({row == nullptr ? "" : row_picture(in, chart, *row, accent)});
        values.cells.push_back({row == nullptr ? "" : prose(cell_text(in, of, row->value))});
    }
    const bool has_values =
        std::ranges::any_of(table.heads, [&](const sheet_cell& head) { return is_charted(head, chart); });
    if (has_values) return {std::move(bars)};
    return {std::move(bars), std::move(values)};
}

std::string group_notes(const voice& in, const minutes& told, const decision& of) {
    std::string merged, html;
    for (const group_cut& cut : of.groups)
        for (const std::string& id : cut.merged)
            merged.append(merged.empty() ? "" : in(words::and_)).append(group_name(in, told.plan, id));
    if (!merged.empty()) html += " " + escaped(in(words::small_together, merged));
    if (group_figures_are_places(of.plan)) html += " " + escaped(in(words::figures_are_places));
    return html.empty() ? html : "<p class=\"soft\">" + html.substr(1) + "</p>";
}

}  // namespace

std::string scale_key(const voice& in, const decision& of, const std::string& accent) {
    const std::size_t count = of.chart.classes.size();
    std::string html;
    for (std::size_t i = 0; i < count; ++i)
        html += R"(<svg class="swatch" viewBox="0 0 10 10" aria-hidden="true" focusable="false"><rect fill="#)" +
            class_colour(i, count, accent) + R"(" width="10" height="10"/></svg> )" + bdi(class_text(in, of, i)) + " ";
    if (const std::string ends = scale_ends_text(in, of); !ends.empty()) html += bdi(ends);
    return html.empty() ? "" : "<p class=\"key\">" + html + "</p>";
}

std::string result_tables(const voice& in, const minutes& told, const decision& of) {
    const auto& tables = of.sheet.tables;
    if (!of.has_result() || tables.empty()) return {};
    if (asks_for_reasons(of.plan))
        return "<p>" + escaped(in(words::reasons_quoted)) + "</p>" + category_board_html(reasons_board(in, of));
    if (of.plan.options.empty()) {
        const std::string went = ideas(in, told, of);
        if (const category_board board = category_board_of(in, of); !board.fields.empty())
            return category_board_html(board) + went;
        return went.empty() ? terms_html(in, of, tables.front()) : went;
    }
    const std::string accent = document_accent(told.plan.look.accent);
    std::string html = whole_picture(in, of, accent) + scale_key(in, of, accent);
    for (const sheet_table& ranked : tables) {
        // A head-to-head table has its rows in the order of its columns.
        const bool is_first = &ranked == &tables.front();
        const sheet_table table = ranked.caption == "duels_table" ? ranked : in_chart_order(ranked, of.chart);
        const bool has_chart = asks_for_number(of.plan) ? !is_first : is_first;
        std::vector<column> columns = has_chart ? chart_columns(in, of, table, accent) : std::vector<column>{}, groups;
        std::ranges::move(columns_of(in, of, table), std::back_inserter(columns));
        if (is_first) groups = group_columns(in, told, of, table);
        const bool side_by_side = columns_width(columns) + columns_width(groups) <= across_max;
        if (side_by_side) columns.insert(columns.end(), groups.begin(), groups.end());
        // The first table is the result itself and needs no name.
        html += tables_html(in, of, is_first ? "" : in.sheet(table.caption), table.rows, columns);
        std::string remarks;
        for (const sheet_words& remark : table.remarks)
            remarks += (remarks.empty() ? "" : " · ") + prose(said(in, of, remark));
        if (!remarks.empty()) html += "<p class=\"remark\">" + remarks + "</p>";
        for (const sheet_words& note : of.chart.notes)
            if (is_first) html += "<p class=\"chart-note\">" + prose(said(in, of, note)) + "</p>";
        if (!side_by_side) html += tables_html(in, of, in(words::by_group), table.rows, groups);
        if (!groups.empty() && asks_for_number(of.plan))
            html += "<p class=\"remark\">" + prose(in.sheet("groups_medians")) + "</p>";
        if (!groups.empty()) html += group_notes(in, told, of);
    }
    return html;
}

}  // namespace sawt::exporting
