#include "server/export/vote_notes.hpp"

#include "server/export/html.hpp"
#include "server/export/sheet_text.hpp"
#include "server/export/words.hpp"

#include <algorithm>
#include <iterator>

namespace sawt::exporting {

namespace {

bool had_cards_changed(const minutes& told, const decision& of) {
    if (!of.plan.entitled.quorum || of.plan.entitled.eligible || !of.opened || !of.closed) return false;
    return std::ranges::any_of(told.steps, [from = of.opened->entry, to = of.closed->entry](const step& one) {
        return (one.what == deed::revoke || one.what == deed::cards) && one.entry > from && one.entry < to;
    });
}

// Whether it adopted projects that were also on the ballot of a budget.
bool is_overruled_by_budget(const minutes& told, const decision& of) {
    if (is_budget(of.plan) || of.plan.ballots == secrecy::named) return false;
    const auto is_in_budget = [&](const option_source& from) {
        bool is_found = false;
        for_each_priority(told.strategy.plan, [&](const plan_objective& priority) {
            is_found = is_found || std::ranges::any_of(priority.projects, [&](const plan_project& one) {
                return one.funding && one.item == from.item && std::ranges::count(from.options, one.id) > 0;
            });
        });
        return is_found;
    };
    return std::ranges::any_of(of.plan.options,
        [&](const option& one) { return of.adopts(one.id) && std::ranges::any_of(one.from, is_in_budget); });
}

}  // namespace

std::string decision_note(const voice& in, const decision& of) {
    const bool may_have_conditions = !of.plan.in_favour.empty() || is_budget(of.plan);
    return may_have_conditions && !of.plan.note.empty() ? isolated(in.text(of.plan.note)) : "";
}

std::vector<std::string> count_cautions(const voice& in, const minutes& told, const decision& of) {
    std::vector<std::string> texts;
    if (const auto eligible = of.plan.entitled.eligible; eligible && of.ballots > *eligible)
        texts.push_back(in(words::too_many_ballots, in.number(of.ballots), in.number(*eligible)));
    if (had_cards_changed(told, of)) texts.emplace_back(in(words::cards_changed));
    if (is_overruled_by_budget(told, of)) texts.emplace_back(in(words::budget_decides));
    for (const verdict::parted& tie : of.decided.ties) {
        const auto winner = std::ranges::find_if(tie.with, [&](const std::string& id) { return of.adopts(id); });
        if (tie.by == parted_tie::rule::order && winner != tie.with.end() && !of.adopts(tie.option))
            texts.push_back(in(words::tie_by_order, quoted_name(in, label_of(in, of, *winner)),
                quoted_name(in, label_of(in, of, tie.option))));
    }
    return texts;
}

std::vector<std::string> vote_cautions(const voice& in, const minutes& told, const decision& of) {
    std::vector<std::string> texts;
    texts.reserve(of.amended.size());
    for (const amendment& edit : of.amended) texts.push_back(amendment_text(in, edit));
    if (!of.translations.corrected.empty()) texts.push_back(translations_text(in, of.translations));
    std::ranges::move(count_cautions(in, told, of), std::back_inserter(texts));
    return texts;
}

std::vector<std::string> brief_notes(const voice& in, const minutes& told, const decision& of) {
    bool is_edited = false, is_retranslated = false, is_repeated = false;
    for (const decision& one : told.decisions) {
        if (one.plan.id != of.plan.id) continue;
        is_edited = is_edited || (one.round >= of.round && !one.amended.empty());
        is_retranslated = is_retranslated || (one.round >= of.round && !one.translations.corrected.empty());
        is_repeated = is_repeated || (one.round != of.round && one.ballots > 0);
    }
    std::vector<std::string> texts;
    if (std::string note = decision_note(in, of); !note.empty()) texts.push_back(std::move(note));
    if (is_edited || is_retranslated)
        texts.emplace_back(in(is_edited ? words::wording_changed : words::translation_changed));
    if (decides(of.plan) && is_repeated && of.stands)
        texts.push_back(in(words::vote_repeated, in.number(std::uint64_t{of.round})));
    if (decides(of.plan) && of.was_reopened) texts.emplace_back(in(words::round_reopened));
    std::ranges::move(count_cautions(in, told, of), std::back_inserter(texts));
    return texts;
}

}  // namespace sawt::exporting
