#include "server/export/content/result_history.hpp"

#include "server/disclosure/visible_voter.hpp"

#include <sawt/content.hpp>

#include <algorithm>

namespace sawt::exporting {

namespace {

earlier_result result_of(const workshop& state, const item_state& it, const vote_round& round) {
    earlier_result result{round.number, round.ballots_told(), round.excluded.size(), round.check, round.seen};
    const bool is_counted = round.status == item_status::closed && !round.is_opening() && round.withheld_under == 0;
    if (is_counted && decides(it.plan) && !it.plan.options.empty())
        result.decided = verdict_on(it.plan, round, shown_content(it.plan, round, state.count(it, round)));
    return result;
}

// The result that a new round replaces: the official one, or else the last that had ballots.
const vote_round* replaced_round(const item_state& it) {
    if (const vote_round* official = it.standing()) return official;
    const auto last =
        std::find_if(it.rounds.rbegin(), it.rounds.rend(), [](const vote_round& round) { return round.has_ballots(); });
    return last == it.rounds.rend() ? nullptr : &*last;
}

std::optional<result_event> blocked_cards_event(const workshop& state, const item_state& it, result_event event) {
    if (!decides(it.plan)) return std::nullopt;
    event.is = result_event::kind::cards_blocked;
    for (const voting_card& card : state.cards().all())
        if (disclosure::is_card_blocked(it, card)) ++event.blocked_cards;
    if (event.blocked_cards == 0) return std::nullopt;
    return event;
}

}  // namespace

std::optional<result_event> begin_event(const workshop& state, const entry& what, const act& command) {
    using kind = result_event::kind;
    const item_state* it = state.find(command.item);
    const vote_round* round =
        it == nullptr || it->rounds.empty() ? nullptr : it->round(command.round.value_or(it->now().number));
    if (round == nullptr) return std::nullopt;
    result_event event{.entry = what.number, .at = what.at, .item = command.item, .round = round->number};
    const vote_round* before = round;
    switch (command.what) {
        case deed::open:
            if (round->status == item_status::open) return std::nullopt;
            event.is = round->status == item_status::closed ? kind::reopened : kind::new_round;
            if (event.is == kind::new_round) before = replaced_round(*it);
            if (before == nullptr || !before->has_ballots()) return std::nullopt;
            break;
        case deed::stands:
            event.is = kind::official_round;
            before = it->standing();
            if (before == nullptr || before == round) return std::nullopt;
            break;
        case deed::annul:
        case deed::restore:
            event.is = command.what == deed::annul ? kind::annulled : kind::restored;
            if (command.option) event.options = {*command.option};
            event.reason = command.text;
            break;
        case deed::exclude: event.is = kind::excluded; break;
        case deed::tiebreak:
            if (command.texts == round->tie_break) return std::nullopt;
            event.is = kind::tie_break;
            event.options = command.texts;
            event.reason = command.text;
            break;
        case deed::attendance:
            event.is = kind::attendance;
            event.reason = command.text;
            event.present = command.present.value_or(0);
            if (round->people_at_close.is_present()) event.present_before = round->people_at_close.total;
            break;
        case deed::update:
            event.is = kind::groups_changed;
            event.removed = it->plan.options;
            return event;
        case deed::close: return blocked_cards_event(state, *it, std::move(event));
        default: return std::nullopt;
    }
    event.before = result_of(state, *it, *before);
    return event;
}

std::optional<result_event> finish_event(const workshop& state, result_event event) {
    const item_state& it = *state.find(event.item);
    if (event.is == result_event::kind::excluded) {
        event.excluded = it.round(event.round)->excluded.size();
        if (event.excluded == event.before.excluded) return std::nullopt;
    }
    if (event.is == result_event::kind::attendance) {
        const std::optional<verdict> before = event.before.decided,
                                     after = result_of(state, it, *it.round(event.round)).decided;
        if (before && after && before->is == after->is && before->options == after->options)
            event.before.decided.reset();
    }
    if (event.is == result_event::kind::groups_changed) {
        // A group that keeps its number but gets another priority counts as removed and added.
        for (const option& group : it.plan.options) {
            const auto is_same = [&](const option& old) {
                return old.id == group.id &&
                    std::ranges::find_first_of(old.text.by_language, group.text.by_language) !=
                    old.text.by_language.end();
            };
            if (std::erase_if(event.removed, is_same) == 0) event.added.push_back(group);
        }
        if (event.added.empty() && event.removed.empty()) return std::nullopt;
    }
    return event;
}

}  // namespace sawt::exporting
