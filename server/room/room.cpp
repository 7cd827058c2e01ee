#include "server/room/room.hpp"

#include "server/core/decide.hpp"
#include "server/core/refusal_text.hpp"

#include <algorithm>
#include <array>
#include <cassert>
#include <utility>

namespace sawt::room {

using core::role;

namespace {

constexpr std::array all_roles = {role::voter, role::stage, role::facilitator, role::organiser};

std::string subject_of(const std::string& item, round_number round) { return item + "/" + std::to_string(round); }

// What an answer says of the message it answers.
core::receipt question_of(const event& asked) {
    if (const auto* cast = std::get_if<ballot_cast>(&asked)) return {cast->id, cast->item, cast->round, 0, {}};
    if (const auto* done = std::get_if<act>(&asked)) return {done->id, done->item, 0, 0, {}};
    return {};
}

// From one `room` to the next for phones. In a full hall somebody comes or goes at every moment, which is worth
// nobody's data plan.
std::int64_t phone_room_ms(std::uint64_t connected, bool is_calm) {
    return std::clamp<std::int64_t>(
        static_cast<std::int64_t>(connected) * 300, room::room_ms, is_calm ? 30'000 : room::heartbeat_ms);
}

}  // namespace

room::room(core::identity who_is_who, room_port& out, std::uint32_t messages_in_10_s)
    : who_is_who_(std::move(who_is_who)),
      out_(out),
      keys_(who_is_who_.take_rounds()),
      changes_(messages_in_10_s + messages_in_10_s / 2, messages_in_10_s / 20),
      moves_(messages_in_10_s / 10, messages_in_10_s / 100),
      posts_(messages_in_10_s, messages_in_10_s) {}

room::~room() = default;

void room::say(member_id from, core::message says, std::int64_t now_ms) {
    if (const auto* greeting = std::get_if<core::hello>(&says)) return hello(from, *greeting, now_ms);
    const auto found = members_.find(from);
    if (found == members_.end()) return;  // dismissed a moment ago
    member& who = found->second;
    if (auto* asked = std::get_if<core::cast>(&says)) return take_cast(from, who, std::move(*asked), now_ms);
    if (const auto* asked = std::get_if<core::act_request>(&says)) return take_act(from, who, *asked, now_ms);
    if (const auto* wish = std::get_if<core::address_choice>(&says)) return choose_way(from, who, wish->host);
    if (const auto* wish = std::get_if<core::arrivals_request>(&says)) return tell_arrivals(from, who, *wish);
    if (const auto* beat = std::get_if<core::ping>(&says)) return out_.reply(from, core::pong_frame(*beat, now_ms));
    if (std::holds_alternative<core::rest>(says)) return;  // the affair of its socket: who rests is still here
    const auto& wrong = std::get<core::bad_message>(says);
    if (!wrong.fatal)
        return out_.reply(
            from, core::refused_frame(wrong.id, "", refusal{reason::bad_message, "", wrong.problem}, who.lang));
    send_away(from, "bad-message", who.lang);
}

void room::visit(
    member_id from, const std::string& token, const core::posted_cast& says, core::language in, std::int64_t now_ms) {
    if (!who_is_who_.is_token(token))  // of the tablet, whose key was changed while this was on its way
        return out_.reply(from, core::refused_frame(says.what.id, says.what.item, {reason::not_allowed, "", {}}, in));
    member& who = members_[from];
    who.visiting = true;
    who.lang = in;
    who.token = core::packed_token(token);
    who.participant = who_is_who_.participant(token);
    who.on_tablet = who_is_who_.is_of_tablet(token);
    recall(who);
    if (says.group) choose_group(who, *says.group);
    if (says.name && !says.name->empty()) who.name = std::make_unique<std::string>(*says.name);
    const event ballot = ballot_by(who, says.what);
    if (!posts_.take(who.participant, now_ms)) {
        ++who.waiting;
        return refuse(from, ballot, {reason::too_busy, "", {}});
    }
    // Nobody joins with what is refused at the door: it would be one more entry for nothing.
    if (!core::objection(state_, who.as, who.name != nullptr, ballot)) join_if_new(who, now_ms);
    take_cast(from, who, says.what, now_ms);
}

void room::take_cast(member_id id, member& who, core::cast asked, std::int64_t now_ms) {
    const item_state* it = state_.find(asked.item);
    const bool gave_name = who.name != nullptr;
    // A name that the log could not take when it was given is given again, before the ballot that needs it.
    if (it != nullptr && it->plan.ballots == secrecy::named && gave_name && !is_joining(who.participant))
        join_if_new(who, now_ms);
    ++who.waiting;
    const vote_round* round = it == nullptr ? nullptr : it->round(asked.round);
    const bool is_sealed = round != nullptr && round->is_sealed;
    const auto ballot = asked_as(ballot_by(who, std::move(asked)), is_sealed);
    state_.expect(*ballot);
    auto why = core::objection(state_, who.as, gave_name, ballot->what());
    // A secret ballot names no group, but who has none has not joined: the desk would not see them come.
    if (!why && is_sealed && lacks_group(who.group)) why = refusal{reason::group_needed, "", {}};
    if (who.as == role::voter && is_outside(who)) why = refusal{reason::door_locked, "", {}};
    // A repeat is answered as the first was, whatever has happened to the item since.
    if (answer_if_known(id, ballot)) return;
    // Before any other refusal: a node that is cut off does not know what is open.
    if (log_.is_paused()) return refuse(id, ballot->what(), {reason::not_saving, "", {}});
    if (why) {
        turn_away(ballot->what(), *why, now_ms);
        return refuse(id, ballot->what(), *why);
    }
    // Who changes their mind a thousand times is asked for patience: the phone sends its last choice again by itself.
    if (who.waiting > waiting_max || !changes_.take(who.participant, now_ms))
        return refuse(id, ballot->what(), {reason::too_busy, "", {}});
    // Of a secret ballot the log tells the minute its round was opened in.
    const bool secret = it != nullptr && it->plan.ballots == secrecy::secret;
    if (is_sealed) return propose_sealed(id, who.participant, ballot);
    propose(ballot, id, secret ? it->now().opened_at : whole_minute(now_ms / 1000)).caster = who.participant;
}

void room::answer(member_id who, const event& asked, const place_or_refusal& with) {
    const auto found = members_.find(who);
    if (found == members_.end()) return;
    --found->second.waiting;
    core::receipt says = question_of(asked);
    if (const auto* why = std::get_if<refusal>(&with)) {
        const auto* cast = why->why == reason::overtaken ? std::get_if<ballot_cast>(&asked) : nullptr;
        out_.reply(who,
            core::refused_frame(says.id, says.item, *why, found->second.lang,
                cast == nullptr ? std::string{} : core::newest_ballot(state_, cast->item, cast->voter)));
    } else {
        says.entry = std::get<log::place>(with).number;
        says.leaf = std::get<log::place>(with).leaf;
        out_.reply(who, core::receipt_frame(says));
    }
    if (found->second.visiting) members_.erase(found);
}

void room::apply(const flight& what, const log::placed& place, std::int64_t now_ms) {
    const auto* done = std::get_if<act>(&place.what->what());
    const bool regroups = done != nullptr && done->what == deed::agenda;
    const std::vector<std::string> groups = regroups ? state_.group_ids() : std::vector<std::string>{};
    const std::vector<act> late = leaving_out(place.what->what());
    const entry_number before = standing_before(place.what->what());
    applied did = state_.apply(place.at.number, place.time, *place.what, place.at.leaf);
    note_opening(did);
    if (did.done || did.opened) last_act_ = place.at.number;
    if (did.done == deed::open || did.done == deed::close) casters_.clear();
    if (did.done == deed::exclude && log_.is_shared()) {
        const core::round_id round{done->item, done->round.value_or(state_.find(done->item)->now().number)};
        left_out_since_.erase(round);
        if (done->since) left_out_since_[round] = *done->since;
    }
    if (regroups && did.done) regroup(groups);
    if (did.done == deed::open || did.done == deed::lock || did.done == deed::agenda || did.done == deed::exclude)
        counts_.cut_anew();
    if (did.done == deed::add || did.done == deed::replace || did.done == deed::agenda)
        for (const std::string& item : did.items) counts_.forget(item);

    if (did.done || did.opened)
        welcomes_.after_act();
    else if (!did.counted_item.empty())
        welcomes_.after_count();
    else if (did.joined)
        welcomes_.after_join();

    // The state is told to everyone before the one who caused it gets the receipt, so a page never has the receipt of a
    // change it has not seen.
    if (did.done || did.opened) tell_change(did, now_ms);
    // The round that has changed may be neither the current one, nor the one that stands, nor on the stage.
    if (const auto* last = std::get_if<ballot_opened>(&place.what->what()); last != nullptr && did.opened)
        moved_.emplace(last->item, last->round);
    if ((did.done == deed::annul || did.done == deed::restore || did.done == deed::exclude ||
            did.done == deed::project) &&
        done->round)
        moved_.emplace(done->item, *done->round);
    if (did.done == deed::lock || did.done == deed::unlock) turn_lock(now_ms);
    // Simulated participants arrive all at once, and nobody needs a warning about them.
    if (did.is_new && state_.plan().sample) arrivals_.recall(place.at.number, now_ms);
    if (did.is_new && !state_.plan().sample) arrivals_.join(place.at.number, now_ms);
    if (!did.counted_item.empty()) {
        if (has_moved(did.counted_item, did.counted_round)) last_ballots_[newest_moved_] = now_ms;
        note_replaced(before, did, {place.at.number, place.time});
        const entry_number came = note_ballot(what, did, place.at);
        // Whoever is handed the tablet is in the hall.
        if (const auto* cast = std::get_if<ballot_cast>(&place.what->what()); cast != nullptr && before == 0)
            counts_.note_voter(did, cast->channel == "tablet" ? 0 : came, now_ms);
    }
    tell_table(place.what->what(), did);
    room_moved_ = room_moved_ || did.joined || !did.counted_item.empty();
    for (const act& one : late) propose(std::make_shared<const keyed_event>(one), {}, whole_minute(now_ms / 1000));
    if (opens_by(what, place.at, did, now_ms)) return;
    answer_all(what, did.refused ? place_or_refusal(*std::move(did.refused)) : place_or_refusal(place.at));
}

// Ballots come by the thousand between two ticks, nearly all of them to the round of the one before. True for the
// first.
bool room::has_moved(const std::string& item, round_number round) {
    if (newest_moved_.first == item && newest_moved_.second == round) return false;
    newest_moved_ = {item, round};
    moved_.insert(newest_moved_);
    return true;
}

void room::tell_change(const applied& did, std::int64_t now_ms) {
    if (std::exchange(pictured_, state_.stage().pictured) != state_.stage().pictured) here_.shown_ms = now_ms;
    for (const role to : all_roles)
        out_.broadcast(
            to, "", std::make_shared<const std::string>(core::change_frame(state_, did, to, now_ms, here_.shown_ms)));
    // The tallies follow at once: a tally that waits somewhere from before a `hide` must be replaced by one without
    // results.
    for (const std::string& id : did.items)
        if (const item_state* it = state_.find(id); it != nullptr && !it->rounds.empty()) {
            tell_tally(id, it->now().number, true);
            if (const vote_round* stands = it->standing(); stands != nullptr && stands != &it->now())
                tell_tally(id, stands->number, true);
        }
    const stage_state& stage = state_.stage();
    const item_state* on = state_.find(stage.item);
    if (on != nullptr && on->round(stage.round) != nullptr) tell_tally(stage.item, stage.round, true);
    tell_plan();
    rooms_told_[static_cast<std::size_t>(role::voter)].next_ms = 0;  // it may be about another vote now
    room_moved_ = true;
}

void room::tell_tally(const std::string& item, round_number number, bool view_changed) {
    const item_state* it = state_.find(item);
    const vote_round* round = it == nullptr ? nullptr : it->round(number);
    if (round == nullptr) return;
    if (is_by_tables(it->plan)) tell_projects(*it, *round);
    // Also while nobody without a key may look: a step cannot be made up for later.
    const auto step = core::sees_results(role::facilitator, *it, *round) ? counts_.find_in_steps(*it, *round) : nullptr;
    const bool has_stepped = std::exchange(steps_told_[{item, number}], step) != step;
    const auto next = it->plan.batch || step == nullptr ? counts_.next_step(*it, *round) : std::nullopt;
    const std::uint64_t needs = next && *next > round->ballots_told() ? *next - round->ballots_told() : 0;
    const bool counts_down = std::exchange(needs_told_[{item, number}], needs) != needs;
    for (const role to : all_roles) {
        if (to == role::voter && !view_changed &&
            !((has_stepped || counts_down) && core::sees_results(to, *it, *round)))
            continue;  // it would say nothing new
        if (!it->shown && (to == role::voter || to == role::stage)) continue;
        out_.broadcast(to, subject_of(item, number),
            std::make_shared<const std::string>(core::tally_frame(state_, *it, *round, to, find_results_)));
    }
}

// While the plan is on the wall, it is told anew whenever something has happened.
void room::tell_plan() {
    if (state_.stage().view != stage_view::plan || planned_ == state_.last()) return;
    planned_ = state_.last();
    const auto plan = std::make_shared<const std::string>(core::plan_frame(state_));
    for (const role to : {role::stage, role::facilitator, role::organiser}) out_.broadcast(to, "plan", plan);
}

void room::tell_room(std::int64_t now_ms, bool at_once) {
    here_.behind = out_.behind();
    here_.rush = arrivals_.rush(now_ms);
    if (now_ms - full_noted_ms_ > full_ms) here_.full.reset();
    watch();
    const auto last = last_ballots_.find(watched_);
    here_.last_ballot_ms = last == last_ballots_.end() ? 0 : last->second;
    room_moved_ = false;
    const core::presence everybody = others_.beside(here_, watched_);
    const bool is_calm = std::ranges::none_of(
        state_.items(), [](const auto& it) { return !it->rounds.empty() && it->now().status == item_status::open; });
    for (const role to : all_roles) {
        told_room& told = rooms_told_[static_cast<std::size_t>(to)];
        const bool is_phone = to == role::voter;
        const std::int64_t next_beat_ms = now_ms + (is_phone && is_calm ? calm_heartbeat_ms : heartbeat_ms);
        const bool is_due = now_ms >= told.beat_ms || told.beat_ms > next_beat_ms;
        std::string text = core::room_frame(state_, everybody, to);
        const std::int64_t gap = is_phone ? phone_room_ms(everybody.connected, is_calm) : room_ms;
        const bool is_news = text != told.text && (now_ms >= told.next_ms || told.next_ms > now_ms + 2 * gap);
        if (at_once || is_news || (is_due && !is_phone)) {
            told = {std::move(text), now_ms + gap, next_beat_ms};
            out_.broadcast(to, "room", std::make_shared<const std::string>(core::beat_frame(told.text, now_ms)));
            continue;
        }
        room_moved_ = room_moved_ || text != told.text;
        if (!is_due) continue;
        told.beat_ms = next_beat_ms;
        out_.broadcast(to, "beat", std::make_shared<const std::string>(core::beat_frame({}, now_ms)));
    }
    tell_plan();
    room_looked_ms_ = now_ms;
}

void room::close_ended(std::int64_t now_ms) {
    for (const auto& it : state_.items()) {
        if (!it->ends || !it->close_at_zero || now_ms < *it->ends * 1000) continue;
        auto decided = core::decide_countdown(state_, *it);
        if (!std::holds_alternative<event>(decided)) continue;
        if (flights_.find(once_of(std::get<event>(decided))) != nullptr) continue;
        propose(std::make_shared<const keyed_event>(with_heads(std::get<event>(std::move(decided)))), {},
            whole_minute(now_ms / 1000));
    }
}

void room::tick(std::int64_t now_ms) {
    log_.tick(!flights_.empty() || new_key_.has_value(), now_ms);
    note_saving(now_ms);
    if (!log_.is_paused()) {
        close_ended(now_ms);
        open_more(now_ms);
        drop_keys(now_ms);
        tell_turned_away(now_ms);
        leave_out_own(now_ms);
    }
    newest_moved_ = {};
    for (const count_key& due : counts_.steps_due(now_ms)) moved_.emplace(due.item, due.round);
    for (const auto& [item, round] : std::exchange(moved_, {})) tell_tally(item, round, false);
    const std::int64_t since = now_ms - room_looked_ms_;
    const bool is_time = std::ranges::any_of(rooms_told_, [&](const told_room& one) { return now_ms >= one.beat_ms; });
    if (is_time || since < 0 || (room_moved_ && since >= room_ms)) tell_room(now_ms, false);
    answer_polls(now_ms);
}

}  // namespace sawt::room
