#include "server/export/content/slide_outline.hpp"

#include "server/export/content/notice_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/content/vote_scope.hpp"
#include "server/export/words.hpp"

namespace sawt::exporting::content {

namespace {

std::optional<word> strategy_heading(const decision& of) {
    if (of.role == item_role::priorities) return words::document_priorities;
    if (of.role == item_role::funding) return words::document_budget;
    if (of.role == item_role::projects && decides(of.plan)) return words::document_selection;
    return of.plan.options.empty() ? std::optional(words::document_room_ideas) : std::nullopt;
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
            outline.votes.push_back({&one, is_strategy ? strategy_heading(one) : std::nullopt, beside_result(in, one)});
    outline.tables = {adopted_priorities(in, plan), chosen_projects(in, plan)};
    outline.tables.back().title = in(words::plan_title);
    outline.tables.back().table.widths = {6, 32, 20, 16, 26};
    return outline;
}

}  // namespace sawt::exporting::content
