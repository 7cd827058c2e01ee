// The door: who came too late to be counted, a count without those who came after a moment, and ballots that are
// refused.
#include "server/room/room.hpp"

#include "server/core/refusal_text.hpp"

#include <algorithm>
#include <utility>

namespace sawt::room {

using core::role;

applied room::replay(const entry& what, const hash& leaf) {
    const entry_number before = standing_before(what.what);
    applied did = state_.apply(what, leaf);
    if (did.is_new) arrivals_.recall(what.number, what.at * 1000);
    if (did.done || did.opened) last_act_ = what.number;
    note_opening(did);
    note_replaced(before, did, {what.number, what.at});
    return did;
}

// Whoever is handed the tablet is in the hall, and counted.
bool room::is_outside(const member& who) const { return !who.on_tablet && is_outside(who.participant); }

// Whoever was there before comes and goes as before.
bool room::is_outside(const core::pseudonym& participant) const {
    if (!state_.is_locked() && !locking_) return false;
    const auto known = state_.participants().find(core::to_text(participant));
    if (locking_ && locking_since_)
        return known == state_.participants().end() || known->second.came >= *locking_since_;
    return known == state_.participants().end() && !is_joining(participant);
}

// Those who look on are told so, or join now.
void room::turn_lock(std::int64_t now_ms) {
    for (auto& [participant, here] : connected_) here.came = 0;  // who is put outside comes anew
    for (auto& [id, who] : members_) {
        if (who.as != role::voter || who.visiting || state_.participants().contains(core::to_text(who.participant)))
            continue;
        join_if_new(who, now_ms);
        if (!who.polls) welcome(id, who, {}, now_ms);
    }
    watch(true);
    tell_room(now_ms, true);
}

// The voters of a round with the entry that they joined at, the newest first. Those whose phones have not been here
// since the server was started anew are not among them: nobody can tell when they came.
std::vector<std::pair<entry_number, std::string>> room::newcomers_first(const item_state& it, const vote_round& round) {
    std::unordered_map<std::string, entry_number> here;
    for (auto& [id, who] : members_) {
        if (who.as != role::voter) continue;
        const auto known = state_.participants().find(core::to_text(who.participant));
        if (known != state_.participants().end()) here.emplace(voter_in(who, it.plan), known->second.came);
    }
    std::vector<std::pair<entry_number, std::string>> all;
    round.by_voter().each([&](std::string_view voter, const kept_ballot& kept) {
        std::string name(voter);
        if (const auto came = arrivals_.came(kept.entry))
            all.emplace_back(*came, std::move(name));
        else if (const auto found = here.find(name); found != here.end())
            all.emplace_back(found->second, std::move(name));
    });
    std::sort(all.rbegin(), all.rend());
    return all;
}

// Ballots do not tell who joined when, so the entry names them.
core::act_request room::with_newcomers(core::act_request asked) {
    act& done = asked.what;
    const item_state* it = state_.find(done.item);
    if (done.what != deed::exclude || !done.since || it == nullptr || it->rounds.empty()) return asked;
    const vote_round* round = it->round(done.round.value_or(it->now().number));
    if (round == nullptr) return asked;
    for (auto& [came, voter] : newcomers_first(*it, *round)) {
        if (came < *done.since) break;
        done.without.push_back(std::move(voter));
    }
    std::sort(done.without.begin(), done.without.end());  // their order would say when each of them came
    return asked;
}

// Whoever the door is locked behind is left out of the secret votes that are open: once their ballots are opened nobody
// can tell which were theirs. Asked before the lock takes effect, since then they are forgotten.
std::vector<act> room::leaving_out(const event& lock) {
    std::vector<act> all;
    const auto* done = std::get_if<act>(&lock);
    if (done == nullptr || done->what != deed::lock || !done->since) return all;
    for (const auto& it : state_.items()) {
        if (it->rounds.empty() || !it->now().is_sealed || it->now().status != item_status::open) continue;
        act late = without_newcomers(*it, it->now(), *done->since);
        if (log_.is_shared()) locked_out_[{{late.item, *late.round}, *done->since}] = late.without;
        if (!late.without.empty()) all.push_back(std::move(late));
    }
    return all;
}

// Leaves out those who came since then, beside those who are left out already.
act room::without_newcomers(const item_state& it, const vote_round& round, entry_number since) {
    act late;
    late.what = deed::exclude;
    late.by = "server";
    late.item = it.plan.id;
    late.round = round.number;
    late.since = since;
    late = with_newcomers({std::move(late)}).what;
    std::set<std::string> without(late.without.begin(), late.without.end());
    without.insert(round.excluded.begin(), round.excluded.end());
    if (const auto known = locked_out_.find({{it.plan.id, round.number}, since}); known != locked_out_.end())
        without.insert(known->second.begin(), known->second.end());
    late.without.assign(without.begin(), without.end());
    return late;
}

// A node knows the latecomers among its own voters alone. So each adds them, until none of them is counted.
void room::leave_out_own(std::int64_t now_ms) {
    if (acts_in_flight_ > 0) return;
    std::erase_if(left_out_since_, [&](const auto& one) {
        const item_state* it = state_.find(one.first.first);
        const vote_round* round = it == nullptr ? nullptr : it->round(one.first.second);
        if (round == nullptr) return true;
        act late = without_newcomers(*it, *round, one.second);
        if (late.without.size() == round->excluded.size() || state_.objection(late)) return true;
        propose(log::keyed(std::move(late)), {}, whole_minute(now_ms / 1000));
        return false;
    });
}

void room::tell_arrivals(member_id to, const member& who, const core::arrivals_request& asked) {
    const item_state* it = state_.find(asked.item);
    const vote_round* round = it == nullptr ? nullptr : it->round(asked.round);
    if (who.as != role::facilitator || round == nullptr)
        return out_.reply(to,
            core::refused_frame("", asked.item,
                {who.as != role::facilitator ? reason::not_allowed : reason::unknown_item, "", {}}, who.lang));
    std::vector<entry_number> voters, ballots;
    for (const auto& [participant, one] : state_.participants()) voters.push_back(one.came);
    for (const auto& [came, voter] : newcomers_first(*it, *round)) ballots.push_back(came);
    std::sort(voters.begin(), voters.end());
    std::sort(ballots.begin(), ballots.end());
    const auto since = [](const std::vector<entry_number>& all, entry_number from) {
        return static_cast<std::uint64_t>(all.end() - std::lower_bound(all.begin(), all.end(), from));
    };
    std::vector<core::arrival> moments;
    for (const arrivals::moment& one : arrivals_.moments())
        moments.push_back({one.since, one.at_ms, one.is_rush, since(voters, one.since), since(ballots, one.since)});
    out_.reply(to, core::arrivals_frame(asked.item, asked.round, moments));
}

void room::note_full(core::full_house found, std::int64_t now_ms) {
    full_noted_ms_ = now_ms;
    here_.full = std::move(found);
    room_moved_ = true;
}

void room::turn_away(const event& ballot, const refusal& why, std::int64_t now_ms) {
    constexpr std::size_t seen_max = 10'000;  // of one round; who sends more is no voter
    const auto& cast = std::get<ballot_cast>(ballot);
    const item_state* it = state_.find(cast.item);
    // What is sent again is not turned away, nor what a table joins with a newer text.
    const bool comes_back = core::may_pass(why.why) || why.why == reason::overtaken;
    if (it == nullptr || it->round(cast.round) == nullptr || comes_back) return;
    door& at = doors_[{cast.item, cast.round}];
    if (at.seen.size() >= seen_max || !at.seen.insert(once_of(ballot).low).second) return;
    if (at.since.empty()) at.tell_ms = now_ms + at.pause_ms;
    ++at.since[std::string(to_text(why.why))];
}

void room::tell_turned_away(std::int64_t now_ms) {
    for (auto& [round, at] : doors_) {
        if (at.since.empty() || now_ms < at.tell_ms) continue;
        act told;
        told.what = deed::refused;
        told.by = "server";
        told.item = round.first;
        told.round = round.second;
        told.turned_away = std::exchange(at.since, {});
        at.pause_ms *= 2;
        if (!state_.objection(told))
            propose(std::make_shared<const keyed_event>(std::move(told)), {}, whole_minute(now_ms / 1000));
    }
}

}  // namespace sawt::room
