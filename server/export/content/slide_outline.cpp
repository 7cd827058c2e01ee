#include "server/export/content/slide_outline.hpp"

#include "server/export/content/notice_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/content/vote_scope.hpp"
#include "server/export/words.hpp"
#include "server/export/content/category_board.hpp"
#include "server/export/content/sheet_text.hpp"

namespace sawt::exporting::content {

namespace {

std::optional<word> strategy_heading(const decision& of) {
    if (of.role == item_role::priorities) return words::document_priorities;
    if (of.role == item_role::funding) return words::document_budget;
    if (of.role == item_role::projects && decides(of.plan)) return words::document_selection;
    return of.plan.options.empty() ? std::optional(words::document_room_ideas) : std::nullopt;
}

std::vector<std::string> answer_cards(const voice& in, const decision& of) {
    constexpr std::size_t cards_max = 600;
    std::vector<std::string> cards;
    if (!of.plan.as_cards || !of.has_result() || of.chart.layout.kind != chart_kind::terms) return cards;
    for (const idea_stack& stack : stacks_of(of)) {
        if (cards.size() == cards_max) break;
        const std::string text = isolated(label_of(in, of, stack.texts.front()));
        cards.push_back(stack.ideas == 1 ? text : text + " (" + in.number(stack.ideas) + ")");
    }
    return cards;
}

}  // namespace

slide_outline slide_outline_of(const voice& in, const minutes& told) {
    slide_outline outline{strategy_of(in, told.strategy, false)};
    outline.cover.logos = logos_of(in, told.plan.look, told.images);
    if (told.ends_early) outline.cover.warning = in(words::ends_early, in.number(told.entries));
    const strategy_plan plan = plan_in_language(in, told.strategy);
    const bool is_strategy = default_document(told) != document_kind::minutes;
    if (is_strategy) outline.summary = written_summary(in, told.strategy, plan);
    outline.swot = swot_analysis_of(in, told);
    for (const decision& one : told.decisions)
        if (has_slide(told, one))
            outline.votes.push_back({&one, is_strategy ? strategy_heading(one) : std::nullopt, beside_result(in, one),
                answer_cards(in, one)});
    outline.tables = {adopted_priorities(in, plan), chosen_projects(in, plan)};
    outline.tables.back().title = in(words::plan_title);
    outline.tables.back().table.widths = {6, 32, 20, 16, 26};
    return outline;
}

}  // namespace sawt::exporting::content
