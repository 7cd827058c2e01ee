// The room follows its log: what it proposes waits under its key until an entry with that key comes, from whichever
// node, or until the log gives up.
#include "server/room/room.hpp"

#include <algorithm>
#include <bit>
#include <stdexcept>
#include <utility>

namespace sawt::room {

namespace {

// An event that may repeat is known by being the very one that was proposed; its address is spread as a digest is.
once_digest flight_key(const keyed_event& of) {
    const std::uint64_t address = reinterpret_cast<std::uintptr_t>(&of);
    return of.once().empty() ? once_digest{0, std::rotr(address * 0x9e3779b97f4a7c15, 32)} : of.once();
}

}  // namespace

void room::follow(std::span<const log::placed> entries, std::int64_t now_ms) {
    log_.answered();
    for (std::size_t i = 0; i < entries.size(); ++i) {
        if (i + 8 < entries.size()) entries[i + 8].what->come();
        if (i + 4 < entries.size()) {
            entries[i + 4].what->come_nearer();
            state_.expect(*entries[i + 4].what);
        }
        const log::placed& next = entries[i];
        if (next.at.number > state_.last() + 1)
            throw std::logic_error("entry " + std::to_string(state_.last() + 1) + " of the log has not come");
        flight landed = land(next.what);
        if (next.at.number > state_.last()) {
            if (!landed.is_own) find_caster(landed);
            apply(landed, next, now_ms);
        } else {
            const auto known = state_.answered(next.what->once());
            answer_all(landed, known && known->refused ? place_or_refusal(*known->refused) : next.at);
        }
    }
    note_saving(now_ms);
    take_deferred(now_ms);
}

void room::not_saved(std::int64_t now_ms) {
    log_.answered();
    log_.failed(now_ms);
    while (!flights_.empty()) {
        const auto what = flights_.front().what;
        if (const auto* came = std::get_if<participant_joined>(&what->what())) unjoined_.insert(came->participant);
        answer_all(land(what), refusal{reason::not_saving, "", {}});
    }
    open_later(now_ms);
    note_saving(now_ms);
    take_deferred(now_ms);
}

void room::confirmed(std::int64_t as_of_ms, std::int64_t now_ms) {
    log_.confirmed(as_of_ms, now_ms);
    note_saving(now_ms);
}

void room::unconfirmed(std::int64_t now_ms) {
    log_.failed(now_ms);
    note_saving(now_ms);
}

void room::note_saving(std::int64_t now_ms) {
    if (std::exchange(here_.saving, log_.is_saving()) == log_.is_saving()) return;
    tell_room(now_ms, true);
    if (!here_.saving) return;
    // Phones send their ballots again, but not their hellos. Of two tabs the one that said hello last speaks.
    for (const std::string& text : std::exchange(unjoined_, {})) {
        core::pseudonym participant{};
        core::from_base64url(text, participant);
        if (const auto here = connected_.find(participant); here != connected_.end() && !is_joining(participant))
            join_if_new(members_.at(here->second.sockets.back()), now_ms);
    }
}

room::flight& room::propose(std::shared_ptr<const keyed_event> what, std::optional<member_id> by, utc_seconds at) {
    if (const auto* done = std::get_if<act>(&what->what())) {
        ++acts_in_flight_;
        locking_ = locking_ || done->what == deed::lock;
        if (done->what == deed::lock) locking_since_ = done->since;
    }
    if (std::holds_alternative<ballot_opened>(what->what())) ++acts_in_flight_;  // what comes next wants the result
    if (const auto* came = std::get_if<participant_joined>(&what->what())) joining_.insert(came->participant);
    flight& waiting = flights_.add(flight_key(*what), {what, by, true});
    out_.append({state_.code(), at, std::move(what)});
    return waiting;
}

// Who waits for this event, and does so no longer. Nobody, where it is another node's.
room::flight room::land(const std::shared_ptr<const keyed_event>& what) {
    auto found = flights_.take(flight_key(*what));
    if (!found) return {what};
    const event& own = found->what->what();
    if (const auto* one = std::get_if<ballot_opened>(&own)) {
        --acts_in_flight_;
        if (const auto round = openings_.find({one->item, one->round}); round != openings_.end())
            --round->second.flying;
    }
    if (const auto* came = std::get_if<participant_joined>(&own)) joining_.erase(joining_.find(came->participant));
    if (const auto* done = std::get_if<act>(&own)) {
        --acts_in_flight_;
        if (done->what == deed::lock) locking_ = false;
    }
    return *std::move(found);
}

bool room::is_joining(const core::pseudonym& participant) const {
    return !joining_.empty() && joining_.contains(core::to_text(participant));
}

bool room::answer_if_known(member_id who, const std::shared_ptr<const keyed_event>& asked) {
    if (const auto known = state_.answered(asked->once())) {
        if (known->refused)
            refuse(who, asked->what(), *known->refused);
        else
            answer(who, asked->what(), log::place{known->entry, known->leaf});
        return true;
    }
    flight* const flying = flights_.find(asked->once());
    if (flying == nullptr) return false;
    std::vector<waiter>& all = flying->repeated;
    if (log_.is_paused())
        refuse(who, asked->what(), {reason::not_saving, "", {}});
    else if (members_.at(who).waiting > waiting_max)
        refuse(who, asked->what(), {reason::too_busy, "", {}});
    else if (const auto same = std::ranges::find(all, who, &waiter::who); same != all.end())
        ++same->times;
    else
        all.push_back({who, asked});
    return true;
}

void room::answer_all(const flight& landed, const place_or_refusal& with) {
    if (landed.by) answer(*landed.by, landed.question(), with);
    for (const waiter& one : landed.repeated)
        for (std::uint32_t i = 0; i < one.times; ++i) answer(one.who, one.asked->what(), with);
}

// A ballot that came by another node may be of somebody who is connected here, and who has voted then.
void room::find_caster(flight& of_another) {
    const auto* cast = std::get_if<ballot_cast>(&of_another.what->what());
    const auto* sealed = std::get_if<ballot_sealed>(&of_another.what->what());
    if (cast == nullptr && sealed == nullptr) return;
    const item_state* it = state_.find(cast != nullptr ? cast->item : sealed->item);
    if (it == nullptr || it->rounds.empty() || is_by_tables(it->plan)) return;
    const auto [here, is_first] = casters_.try_emplace(it->plan.id);
    if (is_first)
        for (const auto& [participant, one] : connected_)
            here->second.emplace(voter_in(members_.at(one.sockets.front()), it->plan), participant);
    const auto found = here->second.find(cast != nullptr ? cast->voter : sealed->voter);
    if (found == here->second.end()) return;
    of_another.caster = found->second;
    const auto key = sealed == nullptr ? keys_.end() : keys_.find({sealed->item, sealed->round});
    if (key != keys_.end()) of_another.asked = log::keyed(core::unseal(*sealed, key->second));
}

void room::note_caster(member& who, bool is_here) {
    for (auto& [item, here] : casters_) {
        const item_state* it = state_.find(item);
        if (it == nullptr) continue;
        if (is_here)
            here.emplace(voter_in(who, it->plan), who.participant);
        else
            here.erase(voter_in(who, it->plan));
    }
}

std::string room::present_here() {
    watch();
    return other_nodes::text_of(here_, watched_);
}

void room::present_elsewhere(const std::vector<std::string>& nodes) {
    others_.take(nodes);
    room_moved_ = true;
}

}  // namespace sawt::room
