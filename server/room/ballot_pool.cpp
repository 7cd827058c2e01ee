#include "server/room/ballot_pool.hpp"

#include "server/record/state/idea_sorting.hpp"
#include "server/record/state/sealed_rounds.hpp"

#include <algorithm>
#include <utility>

namespace sawt::room {

namespace {

// One weight or one extreme number would identify its voter among any three.
bool waits_for_close(const item& vote, const vote_round& round) {
    if (round.status != item_status::open) return round.is_opening();
    return asks_for_number(vote) ||
        (has_anonymous_ballots(vote) && !collects_texts(vote) && !vote.weighting.weights.empty());
}

const std::string* voter_of(const event& what) {
    if (const auto* sealed = std::get_if<ballot_sealed>(&what)) return &sealed->voter;
    const auto* cast = std::get_if<ballot_cast>(&what);
    return cast == nullptr ? nullptr : &cast->voter;
}

}  // namespace

bool is_open_and_anonymous(const item& vote, const vote_round& round) {
    return round.status == item_status::open && has_anonymous_ballots(vote);
}

void ballot_pool::after(const event& what, const applied& did) {
    if (did.is_new) ++joined_;
    if (did.done) return follow_commands(did);
    const auto found = open_.find(did.counted_item);
    const std::string* voter = voter_of(what);
    if (found == open_.end() || voter == nullptr) return;
    const item_state& it = *state_.find(did.counted_item);
    // Written answers are written to be shown.
    const bool may_be_held = !collects_texts(it.plan) && (!is_test(it.now()) || it.now().on_tablet.contains(*voter));
    found->second.note(it.now(), *voter, may_be_held ? std::optional(secrets_.draw(state_.last())) : std::nullopt);
}

void ballot_pool::follow_commands(const applied& did) {
    if (did.done == deed::reset) joined_ = 0;
    std::erase_if(open_, [&](const auto& one) {
        const item_state* it = state_.find(one.first);
        return it == nullptr || it->rounds.empty() || it->now().status != item_status::open;
    });
    if (const item_state* it = did.done == deed::open ? state_.find(did.items.front()) : nullptr;
        it != nullptr && has_anonymous_ballots(it->plan) && !waits_for_close(it->plan, it->now()))
        open_.try_emplace(it->plan.id, *it);
    if (std::exchange(frozen_votes_, state_.frozen()) == state_.frozen()) return;
    const item_state* it = frozen_votes_ == nullptr ? nullptr : state_.find(state_.stage().item);
    frozen_ = it == nullptr ? released{} : release(*it, *it->round(state_.stage().round), false);
}

bool ballot_pool::is_test(const vote_round& round) const {
    return !state_.has_cards() && std::max(joined_, round.by_voter().size() - round.papers) <= testers_max;
}

// Another node may have opened the round, whose key then comes a moment after its entry.
bool ballot_pool::shows_only_turnout(const item_state& it, const vote_round& round, bool frozen) const {
    if (frozen) return frozen_.votes == nullptr;
    const bool lacks_key =
        is_open_and_anonymous(it.plan, round) && round.is_sealed && !keys_.contains({it.plan.id, round.number});
    return lacks_key || waits_for_close(it.plan, round);
}

ballot_pool::released ballot_pool::release(const item_state& it, const vote_round& round, bool frozen) {
    if (frozen) return frozen_;
    if (shows_only_turnout(it, round, false)) return {};
    if (!is_open_and_anonymous(it.plan, round)) return {state_.votes_of(it, round)};
    released seen = peek(it);
    seen.votes = std::make_shared<const round_votes>(
        round_votes{seen.votes->box.clone(), std::nullopt, nullptr, {}, seen.votes->order, false});
    return seen;
}

ballot_pool::released ballot_pool::peek(const item_state& it) {
    const vote_round& round = it.now();
    released_ballots& ballots = open_.at(it.plan.id);
    auto votes = ballots.catch_up(it, keys_);
    const bool holds_back = !collects_texts(it.plan) && (!is_test(round) || !round.on_tablet.empty());
    return {std::move(votes), ballots.held(), holds_back ? ballots.needs() : 0};
}

const ballot_box* ballot_pool::open_box(const item_state* it) {
    if (it == nullptr || !open_.contains(it->plan.id) || shows_only_turnout(*it, it->now(), false)) return nullptr;
    return &peek(*it).votes->box;
}

}  // namespace sawt::room
