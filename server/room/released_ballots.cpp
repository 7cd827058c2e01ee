#include "server/room/released_ballots.hpp"

#include "server/core/sealing.hpp"
#include "server/record/state/raised_hands.hpp"
#include "server/record/state/sealed_rounds.hpp"

#include <algorithm>
#include <utility>

namespace sawt::room {

namespace {

constexpr std::uint64_t shown_pile_min = 3;

std::string readable_text(
    const item_state& it, std::string_view voter, std::string_view text, const core::round_keys& keys) {
    if (!it.now().is_sealed) return std::string(text);
    const core::round_id round{it.plan.id, it.now().number};
    return core::decrypt(round, voter, text, keys.at(round)).ballot;
}

}  // namespace

released_ballots::released_ballots(const item_state& it)
    : votes_(std::make_shared<round_votes>(
          round_votes{std::move(*box_without_ballots(it.plan, it.now())), std::nullopt, nullptr, {}, {}, false})),
      pool_size_(std::max<std::size_t>(held_min, it.plan.batch.value_or(0))),
      shown_hands_(it.now().hands) {
    it.now().by_voter().each([&](std::string_view voter, const kept_ballot&) {
        if (!is_voter_of_paper(voter)) note(it.now(), voter, std::nullopt);
    });
}

void released_ballots::note(const vote_round& round, std::string_view voter, std::optional<std::uint64_t> draw) {
    if (const auto kept = round.by_voter().find(voter))
        arrivals_.push_back({std::string(voter), std::string(kept->ballot), std::string(kept->group), draw});
}

std::shared_ptr<const round_votes> released_ballots::catch_up(const item_state& it, const core::round_keys& keys) {
    const vote_round& round = it.now();
    for (const arrival& came : std::exchange(arrivals_, {}))
        take(round, came, readable_text(it, came.voter, came.text, keys));
    follow_piles(it, keys);
    follow_hands(it);
    held_ = round.ballots_kept() - votes_->box.cast().ballots;
    votes_->box.set_entitled(round.box->entitled());
    votes_->box.set_quorum_non_voters(held_);  // they count towards the quorum already
    return votes_;
}

void released_ballots::take(const vote_round& round, const arrival& came, const std::string& ballot) {
    held_ballot fresh{came.voter, std::nullopt};
    bool is_unchanged = false;
    if (const auto before = newest_.put(came.voter, {0, "", ballot, came.group})) {
        votes_->box.supersede_unread();
        if (std::ranges::count(first_, came.voter, &held_ballot::voter) > 0 ||
            std::ranges::count(changes_, came.voter, &held_ballot::voter) > 0)
            return;
        is_unchanged = before->ballot == ballot;
        fresh.shown = {std::string(before->ballot), std::string(before->group)};
    }
    if (!came.draw || is_unchanged) return release(round, fresh);
    std::vector<held_ballot>& pool = fresh.shown ? changes_ : first_;
    if (pool.size() < pool_size_) return pool.push_back(std::move(fresh));
    const std::size_t place = *came.draw % (pool_size_ + 1);
    if (place < pool_size_) std::swap(fresh, pool[place]);  // else the new ballot itself is released
    release(round, fresh);
}

void released_ballots::release(const vote_round& round, const held_ballot& one) {
    ballot_box& box = votes_->box;
    if (one.shown) box.take_back(*round.readings.of(box.rule(), one.shown->ballot), one.shown->group, 1, 1, false);
    if (const auto kept = newest_.find(one.voter)) box.add(*round.readings.of(box.rule(), kept->ballot), kept->group);
}

// Piles from before a reopening were shown at the close, however small.
void released_ballots::follow_piles(const item_state& it, const core::round_keys& keys) {
    const vote_round& round = it.now();
    ballot_box& box = votes_->box;
    for (const paper_pile& pile : round.piles) {
        const bool shows =
            pile.state == pile_state::added && (pile.count >= shown_pile_min || pile.entry < round.closed);
        if (shows ? !shown_piles_.insert(pile.id).second : shown_piles_.erase(pile.id) == 0) continue;
        for (std::size_t i = 0; i < pile.count; ++i) {
            const std::string voter = voter_of_paper(pile.id, i);
            if (const auto logged = round.by_voter().find(voter))
                newest_.put(voter, {0, "", readable_text(it, voter, logged->ballot, keys), logged->group});
            const kept_ballot paper = newest_.find(voter).value_or(kept_ballot{});
            const auto says = round.readings.of(box.rule(), paper.ballot);
            const bool is_spoiled = paper.ballot == spoiled_ballot;
            if (shows) {
                box.add(*says, paper.group);
                if (is_spoiled) box.note_spoiled();
            } else {
                box.take_back(*says, paper.group, 1, 1, false);
                if (is_spoiled) box.take_back_spoiled();
            }
        }
    }
}

void released_ballots::follow_hands(const item_state& it) {
    if (shown_hands_ == it.now().hands) return;
    for (const auto& [choice, raised] : std::exchange(shown_hands_, it.now().hands))
        votes_->box.take_back(it.plan.rule->read(ballot_of_hand(choice)), "", raised, 1, false);
    for (const auto& [choice, raised] : shown_hands_)
        votes_->box.add(it.plan.rule->read(ballot_of_hand(choice)), "", raised);
}

}  // namespace sawt::room
