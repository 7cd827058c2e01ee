#include "server/export/swot_analysis.hpp"

#include "server/export/result_chart.hpp"
#include "server/export/sheet_text.hpp"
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
            if (!is_swot_prompt(in.text(line.text))) card_of(in.text(line.text));
    std::map<std::string, rational> written;
    for (const decision& one : told.decisions) {
        if (!collects_swot(one.plan) || !has_final_result(one) || !one.has_result() || one.sheet.tables.empty())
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

bool collects_swot(const item& vote) {
    return vote.kind == item_kind::vote &&
        std::ranges::is_permutation(
            categories_of(vote), quadrants, {}, [](const category& one) { return std::string_view(one.id); },
            &quadrant::id);
}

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
