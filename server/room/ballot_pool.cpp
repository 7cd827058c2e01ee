#include "server/room/ballot_pool.hpp"

#include <algorithm>
#include <utility>

namespace sawt::room {

namespace {

constexpr std::uint64_t shown_pile_min = 3;

bool is_written(const item& vote) { return traits_of(vote.method)->ballot == ballot_form::texts; }

// One weight or one extreme number would identify its voter among any three.
bool waits_for_close(const item& vote, const vote_round& round) {
    if (round.status != item_status::open) return false;
    return asks_for_number(vote) || (has_pool(vote, round) && !vote.weighting.weights.empty());
}

std::size_t pool_size(const item& vote) { return std::max<std::size_t>(ballot_pool::held_min, vote.batch.value_or(0)); }

void take_out(ballot_box& box, const vote_round& round, std::string_view voter) {
    const auto kept = round.ballots.find(voter);
    if (!kept) return;
    box.take_back(*round.readings.of(box.rule(), kept->ballot), kept->group, 1, 1, false);
    if (round.is_spoiled(kept->ballot)) box.take_back_spoiled();
}

// Piles from before a reopening were shown at the close.
void take_out_small_piles(ballot_box& box, const vote_round& round) {
    for (const paper_pile& pile : round.piles) {
        if (pile.state != pile_state::added || pile.count >= shown_pile_min || pile.entry < round.closed) continue;
        for (std::size_t i = 0; i < pile.count; ++i) take_out(box, round, voter_of_paper(pile.id, i));
    }
}

}  // namespace

bool is_open_and_anonymous(const item& vote, const vote_round& round) {
    return round.status == item_status::open && vote.ballots == secrecy::pseudonymous && !is_by_tables(vote);
}

bool has_pool(const item& vote, const vote_round& round) {
    return is_open_and_anonymous(vote, round) && !is_written(vote);
}

void ballot_pool::before(const event& what) {
    replaced_.reset();
    const auto* cast = std::get_if<ballot_cast>(&what);
    const item_state* it = cast == nullptr ? nullptr : state_.find(cast->item);
    if (it == nullptr || it->rounds.empty() || !has_pool(it->plan, it->now())) return;
    if (const auto kept = it->now().ballots.find(cast->voter))
        replaced_ = {std::string(kept->ballot), std::string(kept->group)};
}

void ballot_pool::after(const event& what, const applied& did) {
    if (did.is_new) ++joined_;
    if (const auto* cast = std::get_if<ballot_cast>(&what); cast != nullptr && !did.counted_item.empty())
        take(*cast, *state_.find(cast->item));
    if (!did.done) return;
    if (did.done == deed::reset) joined_ = 0;
    std::erase_if(open_, [&](const auto& one) {
        const item_state* it = state_.find(one.first);
        return it == nullptr || it->rounds.size() != one.second.round || it->now().status != item_status::open;
    });
    if (std::exchange(frozen_votes_, state_.frozen()) == state_.frozen()) return;
    const item_state* it = frozen_votes_ == nullptr ? nullptr : state_.find(state_.stage().item);
    frozen_ = it == nullptr ? released{} : release_now(*it, *it->round(state_.stage().round));
}

void ballot_pool::take(const ballot_cast& cast, const item_state& it) {
    if (!has_pool(it.plan, it.now())) return;
    pools& held = open_[cast.item];
    held.round = cast.round;
    if (replaced_) {
        const auto has_voter = [&](const std::vector<held_ballot>& pool) {
            return std::any_of(pool.begin(), pool.end(), [&](const auto& one) { return one.voter == cast.voter; });
        };
        if (replaced_->ballot == cast.ballot || has_voter(held.first) || has_voter(held.changes)) return;
    }
    if (cast.channel != "tablet" && is_test(it.now())) return;
    hold(replaced_ ? held.changes : held.first, it.plan, cast.voter, replaced_.value_or(shown_ballot{}));
}

void ballot_pool::hold(
    std::vector<held_ballot>& pool, const item& vote, const std::string& voter, shown_ballot shown) const {
    const std::size_t size = pool_size(vote);
    const std::size_t place = pool.size() < size ? pool.size() : secrets_.draw(state_.last()) % (size + 1);
    if (place == size) return;  // the new ballot itself is released
    if (place == pool.size()) pool.emplace_back();
    pool[place].voter = voter;
    pool[place].shown = std::move(shown);
}

bool ballot_pool::is_test(const vote_round& round) const {
    return !state_.has_cards() && std::max(joined_, round.ballots.size() - round.papers) <= testers_max;
}

bool ballot_pool::shows_only_turnout(const item_state& it, const vote_round& round, bool frozen) const {
    return frozen ? frozen_.votes == nullptr : waits_for_close(it.plan, round);
}

ballot_pool::released ballot_pool::release(const item_state& it, const vote_round& round, bool frozen) const {
    return frozen ? frozen_ : release_now(it, round);
}

// The copy has no groups and no shifts since the round before: one of either could identify a released ballot.
ballot_pool::released ballot_pool::release_now(const item_state& it, const vote_round& round) const {
    if (waits_for_close(it.plan, round)) return {};
    if (!is_open_and_anonymous(it.plan, round)) return {state_.votes_of(it, round)};
    ballot_box box = round.box->clone();
    take_out_small_piles(box, round);
    std::size_t first = 0;
    if (const auto found = open_.find(it.plan.id); found != open_.end()) {
        first = found->second.first.size();
        for (const held_ballot& one : found->second.first) take_out(box, round, one.voter);
        for (const held_ballot& one : found->second.changes) {
            take_out(box, round, one.voter);
            box.add(*round.readings.of(box.rule(), one.shown.ballot), one.shown.group);
        }
    }
    const std::uint64_t held = round.box->cast().ballots - box.cast().ballots;
    box.set_quorum_non_voters(held);  // they count towards the quorum already
    const bool holds_back = has_pool(it.plan, round) && (!is_test(round) || !round.on_tablet.empty());
    round_votes votes{std::move(box), std::nullopt, nullptr, {}, state_.order_in(round), false};
    return {
        std::make_shared<const round_votes>(std::move(votes)), held, holds_back ? pool_size(it.plan) + 1 - first : 0};
}

}  // namespace sawt::room
