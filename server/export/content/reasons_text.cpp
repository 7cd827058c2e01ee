#include "server/export/content/reasons_text.hpp"

#include "server/export/html.hpp"
#include "server/export/words.hpp"
#include "server/record/counting/reason_category.hpp"

#include <algorithm>

namespace sawt::exporting {

namespace {

std::string reasons_option_name(const voice& in, const option_reasons& about) {
    return about.text.empty() ? std::string(in(words::reasons_removed)) : in.text(about.text);
}

std::string side_name(const voice& in, bool is_in_favour) {
    return std::string(in(is_in_favour ? words::reasons_for : words::reasons_against));
}

std::string side_heading(const voice& in, const option_reasons& about, bool is_in_favour) {
    return reasons_option_name(in, about) + " · " + side_name(in, is_in_favour);
}

strategy_cell reason_cell(const voice& in, const std::vector<quoted_reason>& side, std::size_t row) {
    if (row >= side.size()) return {row == 0 ? "–" : "", ""};
    const auto& [text, count] = side[row];
    return {in.translation(text), count > 1 ? in(words::reasons_similar, in.number(count)) : ""};
}

}  // namespace

strategy_part reasons_part(const voice& in, const option_reasons& about, std::size_t most) {
    strategy_part part{isolated(reasons_option_name(in, about)), {}, {}, {}};
    part.table = {{side_name(in, true), side_name(in, false)}, {50, 50}, {}};
    const std::size_t rows = std::min(most, std::max(about.in_favour.size(), about.against.size()));
    for (std::size_t row = 0; row < rows; ++row)
        part.table.rows.push_back({reason_cell(in, about.in_favour, row), reason_cell(in, about.against, row)});
    const std::size_t all = about.in_favour.size() + about.against.size(),
                      shown = std::min(most, about.in_favour.size()) + std::min(most, about.against.size());
    part.paragraphs = {std::string(in(words::reasons_quoted))};
    if (shown < all) part.paragraphs.push_back(in(words::reasons_shown, in.number(shown), in.number(all)));
    return part;
}

std::vector<strategy_part> reasons_parts(const voice& in, const decision& of, std::size_t most) {
    std::vector<strategy_part> parts;
    for (const option_reasons& about : of.reasons)
        if (!about.empty()) parts.push_back(reasons_part(in, about, most));
    return parts;
}

strategy_part reasons_overview(const voice& in, const decision& of, std::size_t most) {
    strategy_part part{std::string(in(words::reasons_heading)), {std::string(in(words::reasons_quoted))}, {}, {}};
    part.table = {{std::string(in(words::option)), side_name(in, true), side_name(in, false)}, {22, 39, 39}, {}};
    const auto cell_of = [&](const std::vector<quoted_reason>& side) {
        strategy_cell cell{
            side.empty() ? "–" : "", side.size() > most ? in(words::and_more, in.number(side.size() - most)) : ""};
        for (const auto& [text, count] : std::span(side).first(std::min(most, side.size())))
            cell.text += (cell.text.empty() ? "• " : "\n• ") + isolated(in.translation(text)) +
                (count > 1 ? " (" + in.number(count) + ")" : "");
        return cell;
    };
    for (const option_reasons& about : of.reasons)
        if (!about.empty())
            part.table.rows.push_back(
                {strategy_cell{reasons_option_name(in, about), ""}, cell_of(about.in_favour), cell_of(about.against)});
    return part;
}

category_board reasons_board(const voice& in, const decision& of) {
    category_board board{{}, 2};
    for (const option_reasons& about : of.reasons) {
        if (about.empty()) continue;
        for (const bool is_in_favour : {true, false}) {
            board.fields.push_back(
                {(is_in_favour ? "for:" : "against:") + about.option, side_heading(in, about, is_in_favour)});
            for (const auto& [text, count] : is_in_favour ? about.in_favour : about.against)
                board.fields.back().cards.push_back({in.translation(text), count > 1 ? "× " + in.number(count) : ""});
        }
    }
    return board;
}

std::string reason_category_name(const voice& in, const decision& of, std::string_view category) {
    const auto read = read_reason_category(category);
    if (!read) return {};
    const auto about = std::ranges::find(of.reasons, read->option, &option_reasons::option);
    return about == of.reasons.end() ? std::string{} : side_heading(in, *about, read->is_in_favour);
}

std::string with_reason_side(const voice& in, const decision& of, std::string_view term, std::string label) {
    const nlohmann::json& categories = at(of.result, {"categories", term});
    if (!asks_for_reasons(of.plan) || categories.empty()) return label;
    return in(words::pair, reason_category_name(in, of, categories.front().get<std::string>()), label);
}

std::string reasons_summary(const voice& in, const decision& of) {
    std::uint64_t in_favour = 0, against = 0;
    for (const option_reasons& about : of.reasons) {
        for (const quoted_reason& one : about.in_favour) in_favour += one.count;
        for (const quoted_reason& one : about.against) against += one.count;
    }
    return in(words::pair, side_name(in, true), in.number(in_favour)) + " · " +
        in(words::pair, side_name(in, false), in.number(against));
}

}  // namespace sawt::exporting
