#include "server/export/content/swot_analysis.hpp"

#include "server/export/content/result_chart.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/words.hpp"

#include <sawt/categories.hpp>

#include <algorithm>
#include <array>
#include <map>

namespace sawt::exporting {

namespace {

struct quadrant {
    std::string_view id;
    word name;
    std::vector<swot_line> swot_board::*lines;
};
constexpr std::array quadrants{quadrant{"strengths", words::strengths, &swot_board::strengths},
    quadrant{"weaknesses", words::weaknesses, &swot_board::weaknesses},
    quadrant{"opportunities", words::opportunities, &swot_board::opportunities},
    quadrant{"threats", words::threats, &swot_board::threats}};

category_board::field quadrant_field(const voice& in, const minutes& told, const quadrant& of) {
    category_board::field field{std::string(of.id), std::string(in(of.name))};
    const auto card_of = [&](const std::string& text) -> category_board::card& {
        const auto known = std::ranges::find(field.cards, text, &category_board::card::text);
        return known != field.cards.end() ? *known : field.cards.emplace_back(category_board::card{text, ""});
    };
    for (const item& one : told.items)
        for (const swot_line& line : one.lines.*of.lines)
            if (!line.is_prompt) card_of(in.text(line.text));
    std::map<std::string, rational> written;
    for (const decision& one : told.decisions) {
        if (one.role != item_role::swot || !has_final_result(one) || !one.has_result() || one.sheet.tables.empty())
            continue;
        for (const idea_stack& stack : stacks_of(one)) {
            if (!is_in_category(one, stack.texts.front(), field.id)) continue;
            const std::string text = label_of(in, one, stack.texts.front());
            card_of(text).count = in.number(written[text] += stack.ideas);
        }
    }
    return field;
}

}  // namespace

swot_analysis swot_analysis_of(const voice& in, const minutes& told) {
    category_board board{{}, 2};
    bool has_prepared = false, has_written = false;
    for (const quadrant& one : quadrants)
        for (const auto& card : board.fields.emplace_back(quadrant_field(in, told, one)).cards)
            (card.count.empty() ? has_prepared : has_written) = true;
    if (!has_prepared && !has_written) return {};
    const word written = has_prepared ? words::document_swot_both : words::document_added;
    return {std::move(board), std::string(in(has_written ? written : words::document_prepared))};
}

}  // namespace sawt::exporting
