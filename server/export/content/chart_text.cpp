#include "server/export/content/chart_text.hpp"

#include "server/export/content/annulled.hpp"
#include "server/export/accent.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/html.hpp"
#include "server/export/text_direction.hpp"
#include "server/export/words.hpp"
#include "server/export/content/category_board.hpp"

#include <nlohmann/json.hpp>

#include <array>
#include <cmath>

namespace sawt::exporting {

namespace {

// The organiser's label for the end "low" or "high" of a rating scale; "" if it has none.
std::string scale_end_label(const voice& in, const nlohmann::json& params, const char* end) {
    if (!params.contains(end)) return {};
    const auto read = read_text(params[end], end);
    const auto* label = std::get_if<local_text>(&read);
    return label == nullptr ? std::string{} : std::string(in.text(*label));
}

// LibreOffice scrambles a left-to-right label that has a right-to-left word. The line above the chart has the currency.
std::string cost_label(const voice& in, const decision& of, const sheet_words& cost) {
    const std::string money = nlohmann::json::parse(of.plan.params).value("money", std::string());
    if (in.is_right_to_left() || !runs_right_to_left(money)) return said(in, of, cost);
    return in.sheet(cost.key, {{"n", in.number(std::get<rational>(cost.with.front().second))}});
}

}  // namespace

std::string unit_text(const voice& in, const chart_model& chart) {
    const auto& scale = chart.layout.scale;
    std::string unit = in.sheet(chart.layout.unit);
    if (!scale || chart.layout.unit == "grade" || chart.layout.unit == "wins") return unit;
    if (scale->from > scale->to) return in.sheet("unit_best_first", {{"unit", unit}, {"n", in.number(scale->to)}});
    return in.sheet("unit_on_scale", {{"unit", unit}, {"from", in.number(scale->from)}, {"to", in.number(scale->to)}});
}

std::string class_text(const voice& in, const decision& of, std::size_t index) {
    const auto& [first, last, grade] = of.chart.classes[index];
    if (!grade.empty()) return in.text(grade);
    std::string range = in.number(rational(first)) + (first == last ? "" : "–" + in.number(rational(last)));
    constexpr std::array steps{words::agree_0, words::agree_1, words::agree_2, words::agree_3, words::agree_4};
    const std::size_t count = of.chart.classes.size();
    const auto params = nlohmann::json::parse(of.plan.params);
    const std::string low = scale_end_label(in, params, "low"), high = scale_end_label(in, params, "high");
    if (index == 0 && !low.empty()) return range.append(" ").append(low);
    if (index + 1 == count && !high.empty()) return range.append(" ").append(high);
    const bool agrees = traits_of(of.plan.method)->unit == "agreement" && low.empty() && high.empty();
    if (agrees && count == steps.size()) return range.append(" ").append(in(steps.at(index)));
    if (index == 0) return range.append(" ").append(in(agrees ? steps.front() : words::score_low));
    return index + 1 == count ? range.append(" ").append(in(agrees ? steps.back() : words::score_high)) : range;
}

std::string scale_ends_text(const voice& in, const decision& of) {
    if (of.chart.layout.kind == chart_kind::diverging) return {};
    const auto params = nlohmann::json::parse(of.plan.params);
    std::string text;
    for (const auto& [end, bound] : {std::pair{"low", "min"}, std::pair{"high", "max"}})
        if (const std::string label = scale_end_label(in, params, end); !label.empty())
            text.append(text.empty() ? "" : " · ")
                .append(in.number(rational(params.value(bound, std::int64_t{0}))))
                .append(" = ")
                .append(label);
    return text;
}

std::string row_mark(const voice& in, const chart_model& chart, const chart_row& row) {
    if (row.rank > 0) return in.number(std::uint64_t{row.rank});
    if (chart.layout.kind != chart_kind::plane) return {};
    return in.number(static_cast<std::uint64_t>(&row - chart.rows.data()) + 1);
}

std::string tie_text(const voice& in, const chart_row& row) {
    if (row.role == row_role::tied) return std::string(in(words::is_tied));
    for (const sheet_words& note : row.notes)
        if (note.key.starts_with("tied_"))
            return std::string(in(note.key == "tied_order" ? words::tie_by_order : words::tie_by_rounds));
    return {};
}

std::vector<std::string> row_notes(const voice& in, const decision& of, const chart_row& row) {
    const chart_kind kind = of.chart.layout.kind;
    std::vector<std::string> notes;
    for (std::size_t i = 0; kind == chart_kind::plane && i < row.parts.size(); ++i)
        notes.push_back(in(words::pair, isolated(in.text(of.chart.plane[i].name)), in.number(row.parts[i])));
    for (const sheet_words& note : row.notes)
        if (note.key == "costs")
            notes.push_back(cost_label(in, of, note));
        else if (kind == chart_kind::diverging || note.key == "runoff" || note.key == "elected_in" ||
            note.key == "out_in")
            notes.push_back(said(in, of, note));
    if (std::string raters = raters_text(in, of, row.id); !raters.empty()) notes.push_back(std::move(raters));
    if (std::string tie = tie_text(in, row); !tie.empty()) notes.push_back(std::move(tie));
    return notes;
}

std::vector<std::string> chart_remarks(const voice& in, const decision& of) {
    std::vector<std::string> texts;
    if (traits_of(of.plan.method)->result == result_form::budget && !of.sheet.tables.empty()) {
        std::string money;
        for (const sheet_words& remark : of.sheet.tables.front().remarks)
            money.append(money.empty() ? "" : " · ").append(said(in, of, remark));
        texts.push_back(std::move(money));
    }
    if (std::string ends = scale_ends_text(in, of); !ends.empty()) texts.push_back(std::move(ends));
    for (const sheet_words& note : of.chart.notes) texts.push_back(said(in, of, note));
    return texts;
}

std::string marked_verdict_text(const voice& in, const decision& of, const sheet_words& sentence) {
    const bool elects = sentence.key == "elected_names", names_winners = elects || sentence.key == "adopted";
    const bool has_rows = of.chart.layout.kind != chart_kind::terms && of.chart.layout.kind != chart_kind::none;
    const std::size_t winners = of.decided.options.size();
    if (!names_winners || !has_rows || winners < 2) return said(in, of, sentence);
    return "★ " + said(in, of, {elects ? "elected_count" : "adopted_many", {{"n", rational(winners)}}});
}

std::string omitted_responses_text(const voice& in, const decision& of, std::size_t shown) {
    if (!of.has_result() || of.chart.layout.kind != chart_kind::terms) return {};
    const std::size_t all = stacks_of(of).size();
    return all > shown ? in(words::responses_shown, in.number(shown), in.number(all)) : "";
}

std::string role_colour(row_role role, const std::string& accent) {
    switch (role) {
        case row_role::against: return opposing_colour(accent);
        case row_role::tied: return "e0a53a";
        case row_role::not_adopted: return "bdb7a8";
        case row_role::option:
        case row_role::adopted: break;
    }
    return accent;
}

std::string class_colour(std::size_t index, std::size_t classes, const std::string& accent) {
    constexpr std::string_view neutral = "d8d3c6";
    if (2 * index + 1 == classes) return std::string(neutral);
    const double lean = 2.0 * static_cast<double>(index) / static_cast<double>(classes - 1) - 1;
    return blended(neutral, lean > 0 ? accent : opposing_colour(accent), 0.2 + 0.8 * std::abs(lean));
}

std::string option_figures(const voice& in, const decision& of) {
    std::vector<std::string> figures;
    figures.reserve(of.chart.rows.size());
    for (const chart_row& row : of.chart.rows)
        figures.push_back(
            marked(in, of, row.id, isolated(label_of(in, of, row.id))) + " (" + cell_text(in, of, row.value) + ")");
    return joined(figures, " · ");
}

}  // namespace sawt::exporting
