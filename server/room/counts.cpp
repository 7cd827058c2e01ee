#include "server/room/counts.hpp"

#include "server/room/room_port.hpp"

#include <algorithm>
#include <limits>

namespace sawt::room {

namespace {

// Of the ballots of one step a single one may be of a group, whose numbers would then tell it.
std::shared_ptr<const disclosure::shown_result> without_groups(disclosure::shown_result shown) {
    shown.groups.clear();
    return std::make_shared<const disclosure::shown_result>(std::move(shown));
}

// Each step of a weighted vote would be one more equation, and its one ballot of another weight plain to see. A vote
// with `batch` accepts that risk.
bool has_steps(const item& vote) { return vote.batch || vote.weighting.weights.empty(); }

// Where everybody votes on paper, nothing else could fill a step.
std::uint64_t entered_ballots(const vote_round& round) {
    return round.hands_raised() + (round.paper == paper_mode::only ? 0 : round.papers);
}

std::uint64_t filling_ballots(const item& vote, const turnout& cast, std::uint64_t entered) {
    const std::uint64_t all = disclosure::batched_ballots(vote, cast);
    return all - std::min(all, entered);
}

}  // namespace

counts::moment counts::now(const vote_round& round, bool frozen) const {
    if (frozen) return {0, false, of_.frozen()};
    const turnout cast = round.box->cast();
    return {cast.ballots + cast.superseded, round.status == item_status::closed, nullptr, entered_ballots(round)};
}

bool counts::is_heavy(const item_state& it, const vote_round& round) const {
    const std::uint64_t options = it.plan.option_ids.size();
    return now(round, false).casts * options * options > heavy;
}

std::shared_ptr<const disclosure::shown_result> counts::find(
    const item_state& it, const vote_round& round, bool frozen) {
    const count_key key{it.plan.id, round.number, frozen};
    known& of = known_[key];
    if (of.shown == nullptr && !frozen && is_heavy(it, round)) of.slow = true;
    if (of.slow) {
        moment is = now(round, frozen);
        if (of.shown != nullptr && of.as_of == is) {
            // The same ballots, but options may have been made void, or people have come: that is told anew, not
            // counted.
            if (of.entry != of_.last()) show(of, it, round, of.counted);
            return of.shown;
        }
        of.is_postponed = !frozen && !is.closed && !of.as_of.closed && now_ms_ < of.next_count_ms;
        if (of.asked || of.is_postponed) return of.shown;
        of.asked = std::move(is);
        of.late_asked = of.late.ballots();
        out_.count(key, frozen ? of_.frozen() : of_.votes_of(it, round));
    } else if (of.shown == nullptr || of.entry != of_.last()) {
        count_here(of, it, round, frozen);
    }
    return of.shown;
}

std::shared_ptr<const disclosure::shown_result> counts::find_in_steps(const item_state& it, const vote_round& round) {
    const auto frozen = of_.stage().item == it.plan.id && of_.stage().round == round.number ? of_.frozen() : nullptr;
    if (frozen != nullptr && frozen->closed) return find(it, round, true);
    const auto newest = find(it, round, false);
    known& of = known_[{it.plan.id, round.number, false}];
    of.stepped = of_.last();
    if (frozen != nullptr || newest == nullptr) return of.told.shown;
    const std::uint64_t least = disclosure::batch_size(of_, it.plan);
    if (least > 1 && round.status == item_status::waiting) return newest;  // zeros, which are no step
    // A slow count from before the close may lack just one ballot, so the last one is waited for.
    if (least <= 1 || of.as_of.closed)
        of.told = of.next = step_of(of, it.plan, newest);
    else if (has_steps(it.plan))
        step_if_full(of, it.plan, least);
    return of.told.shown;
}

std::optional<std::uint64_t> counts::next_step(const item_state& it, const vote_round& round) const {
    const std::uint64_t batch = disclosure::batch_size(of_, it.plan);
    if (batch <= 1 || round.status != item_status::open || !has_steps(it.plan)) return std::nullopt;
    const auto found = known_.find({it.plan.id, round.number, false});
    const bool has_first_step =
        found != known_.end() && (found->second.next.shown != nullptr || found->second.next.filled > 0);
    const turnout cast = round.box->cast();
    const std::uint64_t unbatched = cast.ballots - filling_ballots(it.plan, cast, entered_ballots(round));
    if (!has_first_step) return batch + std::max(batch + unbatched, round.ballots_told());
    const known& of = found->second;
    // After a reopening no batch is held back yet, so two must fill before the result changes.
    const std::uint64_t batches = of.told.counted == of.next.counted || of.next.shown == nullptr ? 2 : 1;
    return batches * batch + of.next.filled + unbatched;
}

std::shared_ptr<const disclosure::shown_result> counts::find(
    const item_state& it, const vote_round& round, disclosure::picture which) {
    if (which == disclosure::picture::in_steps) return find_in_steps(it, round);
    if (which != disclosure::picture::next_step) return find(it, round, which == disclosure::picture::frozen);
    const auto ballots = next_step(it, round);
    if (!ballots) return nullptr;
    auto threshold = std::make_shared<disclosure::shown_result>();
    threshold->ballots = *ballots;
    return threshold;
}

counts::step counts::step_of(const known& of, const item& vote, std::shared_ptr<const disclosure::shown_result> shown) {
    return {std::move(shown), of.counted, of.late_shown, filling_ballots(vote, of.counted->cast, of.as_of.entered),
        of.as_of.entered > 0};
}

void counts::step_if_full(known& of, const item& vote, std::uint64_t batch) {
    const std::uint64_t full = of.next.filled + batch,
                        arrived = filling_ballots(vote, of.counted->cast, of.as_of.entered);
    if (arrived < full) return;
    of.step_waits = arrived < full + of.late_shown - of.next.late && now_ms_ < of.late_step_ms;
    if (of.step_waits) return;
    if (of.next.shown != nullptr) of.told = of.next;
    of.next = step_of(of, vote, without_groups(*of.shown));
    of.late_step_ms = now_ms_ + latecomers::step_ms;
}

void counts::note_voter(const applied& did, entry_number came, std::int64_t now_ms) {
    if (disclosure::batch_size(of_, of_.find(did.counted_item)->plan) <= 1) return;
    now_ms_ = now_ms;
    known& of = known_[{did.counted_item, did.counted_round, false}];
    if (of.late_step_ms == 0) of.late_step_ms = now_ms + latecomers::step_ms;
    const item_state& it = *of_.find(did.counted_item);
    of.late.note(of_, *it.round(did.counted_round), came, disclosure::batch_size(of_, it.plan));
}

std::vector<count_key> counts::steps_due(std::int64_t now_ms) {
    now_ms_ = now_ms;
    std::vector<count_key> due;
    for (auto& [key, of] : known_) {
        of.late_step_ms = std::min(of.late_step_ms, now_ms + latecomers::step_ms);  // the clock may have been set back
        if (now_ms >= of.late_step_ms && std::exchange(of.step_waits, false)) due.push_back(key);
        of.next_count_ms = std::min(of.next_count_ms, now_ms + pause_ms_max);
        if (now_ms >= of.next_count_ms && std::exchange(of.is_postponed, false)) due.push_back(key);
    }
    return due;
}

bool counts::has_postponed_count() const {
    return std::ranges::any_of(known_, [](const auto& one) { return one.second.is_postponed; });
}

std::shared_ptr<const disclosure::shown_result> counts::find_told(
    const item_state& it, const vote_round& round, entry_number since) {
    const known& of = known_[{it.plan.id, round.number, false}];
    return of.stepped != 0 && of.stepped >= since ? of.told.shown : find_in_steps(it, round);
}

std::shared_ptr<const disclosure::shown_result> counts::find_now(const item_state& it, const vote_round& round) {
    known& of = known_[{it.plan.id, round.number, false}];
    if ((of.slow || of.shown == nullptr) && is_heavy(it, round)) return find(it, round, false);
    if (of.shown == nullptr || of.entry != of_.last()) {
        if (of.slow && of.as_of == now(round, false))
            show(of, it, round, of.counted);
        else
            count_here(of, it, round, false);
    }
    return of.shown;
}

bool counts::is_current(const item_state& it, const vote_round& round) const {
    if (!is_heavy(it, round)) return true;
    const auto found = known_.find({it.plan.id, round.number, false});
    return found != known_.end() && found->second.shown != nullptr && found->second.as_of == now(round, false);
}

void counts::show(
    known& of, const item_state& it, const vote_round& round, std::shared_ptr<const round_result> counted) {
    of.shown = std::make_shared<const disclosure::shown_result>(disclosure::show(of_, it, round, *counted));
    of.entry = of_.last();
    of.counted = std::move(counted);
}

void counts::count_here(known& of, const item_state& it, const vote_round& round, bool frozen) {
    const std::int64_t began = out_.stopwatch_us();
    of.as_of = now(round, frozen);
    of.late_shown = of.late.ballots();
    show(of, it, round, std::make_shared<const round_result>(frozen ? count(*of.as_of.frozen) : of_.count(it, round)));
    of.slow = out_.stopwatch_us() - began > slow_us;
}

void counts::cut_anew() {
    for (auto& [key, of] : known_) {
        if (key.frozen) continue;
        of.as_of.casts = std::numeric_limits<std::uint64_t>::max();
        if (of.asked) of.asked->casts = of.as_of.casts;
    }
}

void counts::show_anew(const std::string& item) {
    const item_state* it = of_.find(item);
    for (auto& [key, of] : known_) {
        const vote_round* round = it == nullptr || key.item != item ? nullptr : it->round(key.round);
        if (round == nullptr) continue;
        for (step* one : {&of.told, &of.next})
            if (one->shown != nullptr) one->shown = without_groups(disclosure::show(of_, *it, *round, *one->counted));
        // No verdict is drawn from ballots that were copied before the close.
        if (!of.slow || of.shown == nullptr || of.as_of.closed != now(*round, key.frozen).closed) continue;
        of.shown = std::make_shared<const disclosure::shown_result>(disclosure::show(of_, *it, *round, *of.counted));
    }
}

void counts::forget(const std::string& item) {
    for (auto& [key, of] : known_) {
        if (key.item != item) continue;
        const std::optional<moment> asked = of.asked;
        of = known{};
        of.is_outdated = asked.has_value();
        of.asked = asked;
    }
}

void counts::forget_papers(const std::string& item) {
    const vote_round& round = of_.find(item)->now();
    known& of = known_[{item, round.number, false}];
    known before = of;
    forget(item);
    if (round.paper == paper_mode::only) return;
    for (step* one : {&before.told, &before.next})
        if (one->has_entered) *one = {nullptr, nullptr, one->late, one->filled};
    of.told = before.told;
    of.next = before.next;
    of.late = before.late;
    of.late_step_ms = before.late_step_ms;
}

bool counts::take(const count_key& key, round_result result, std::int64_t took_us) {
    known& of = known_[key];
    const item_state* it = of_.find(key.item);
    const vote_round* const round = it == nullptr ? nullptr : it->round(key.round);
    if (round == nullptr) {  // removed or replaced meanwhile
        known_.erase(key);
        return false;
    }
    if (std::exchange(of.is_outdated, false)) {
        of.asked.reset();
        return true;
    }
    const moment counted = std::exchange(of.asked, std::nullopt).value_or(moment{}), is = now(*round, key.frozen);
    of.slow = took_us > slow_us / 2;  // not to and fro at the limit
    if (const std::int64_t terms = std::ssize(result.total.terms); terms > unpaused_terms_max)
        of.next_count_ms = now_ms_ + std::min(terms / terms_per_pause_ms, pause_ms_max);
    // Someone who could not wait may have counted what came meanwhile: that is newer.
    // And no verdict is drawn from ballots that were copied before the close.
    if ((of.shown == nullptr || of.as_of != is) && (counted.closed || !is.closed)) {
        show(of, *it, *round, std::make_shared<const round_result>(std::move(result)));
        of.as_of = counted;
        of.late_shown = of.late_asked;
        if (counted != is) of.entry = 0;  // else what is quick would pass for the newest
    }
    return !key.frozen && of.as_of != is;
}

}  // namespace sawt::room
