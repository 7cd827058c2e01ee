// Who is here: hello, leaving, and the counts of those present.
#include "server/room/room.hpp"

#include "server/core/decide.hpp"

#include <algorithm>
#include <unordered_set>

namespace sawt::room {

using core::role;

void room::hello(member_id from, const core::hello& says, std::int64_t now_ms) {
    member* const who = admit(from, says, now_ms);
    if (who == nullptr) return;
    welcome(from, *who, says.wants, now_ms);
    rooms_told_[static_cast<std::size_t>(says.as)].text.clear();  // not all of them have heard the same now
    join_if_new(*who, now_ms);
    if (says.as == role::voter) keep_newest(who->participant, says.late);
}

void room::send_away(member_id who, std::string_view reason, core::language in) {
    leave(who);
    out_.dismiss(who, reason, in);
}

// Null for who is sent away.
member* room::admit(member_id from, const core::hello& says, std::int64_t now_ms) {
    const auto found = members_.find(from);
    const core::language lang = says.lang.value_or(found == members_.end() ? core::language{} : found->second.lang);
    const auto turn_away = [&](std::string_view reason) {
        send_away(from, reason, lang);
        return nullptr;
    };
    // A later hello on the same socket brings another group or language, never another role.
    if (found != members_.end() && says.as != found->second.as) return turn_away("bad-message");
    const core::shown_key key{says.key, core::asked_of(says.number, says.as, state_.code()), says.proof};
    const bool is_tablet = says.as == role::voter && !key.is_none() && key.is(core::tablet_key(who_is_who_.keys()));
    if (says.as == role::voter ? !key.is_none() && !is_tablet : !who_is_who_.opens(says.as, key))
        return turn_away("wrong-key");
    const std::string shown = who_is_who_.token_of(says.token, is_tablet);
    if (says.as == role::voter && !shown.empty() && !who_is_who_.is_token(shown)) return turn_away("wrong-token");
    // Nor another voter: a page whose second tab made another one comes back on a new socket.
    if (found != members_.end() && !shown.empty() && shown != found->second.token.text())
        return turn_away("another-voter");
    // Those who took part may still come in, to read their receipts.
    if (says.as == role::voter && state_.is_archived() && found == members_.end() &&
        (shown.empty() || !state_.participants().contains(core::to_text(who_is_who_.participant(shown)))))
        return turn_away("archived");
    if (says.late && found == members_.end() && !has_kept_place(says, shown, is_tablet)) return turn_away("full");

    member fresh;
    fresh.as = says.as;
    fresh.lang = lang;
    fresh.proves = !says.proof.empty() || says.secretly;
    fresh.has_lang = says.lang.has_value();
    if (found != members_.end()) {
        fresh.waiting = found->second.waiting;
        fresh.proves |= found->second.proves;
        fresh.has_lang |= found->second.has_lang;
    }
    if (says.as == role::voter) {
        // It is the same voter, whether or not it repeats the token.
        const std::string token = !shown.empty() ? shown
            : found != members_.end()            ? found->second.token.text()
                                                 : who_is_who_.make_token(out_.random(), is_tablet);
        fresh.token = core::packed_token(token);
        fresh.on_tablet = who_is_who_.is_of_tablet(token);
        fresh.participant = who_is_who_.participant(token);
        // What this socket chose before may not be in the log yet.
        if (found != members_.end() && found->second.participant == fresh.participant) {
            fresh.group = found->second.group;
            fresh.name = std::move(found->second.name);
            fresh.table = std::move(found->second.table);
        } else {
            recall(fresh);
        }
        if (says.group) choose_group(fresh, *says.group);
        if (says.name && !says.name->empty()) fresh.name = std::make_unique<std::string>(*says.name);
        if (says.table) fresh.table = std::make_unique<std::string>(*says.table);
    }
    if (says.as == role::stage && says.screen) {
        walls_[from] = *says.screen;
        tell_walls();
    }
    if (here_.shown_ms == 0) here_.shown_ms = now_ms;  // as if it came with the first who sees it since the start
    if (found != members_.end()) count_out(from, found->second);
    member& place = members_[from];
    place = std::move(fresh);
    count_in(from, place);
    room_moved_ = true;
    return &place;
}

// What the log knows of this voter.
void room::recall(member& who) const {
    const auto known = state_.participants().find(core::to_text(who.participant));
    if (known == state_.participants().end()) return;
    choose_group(who, known->second.group);
    if (!known->second.name.empty()) who.name = std::make_unique<std::string>(known->second.name);
}

std::string room::group_id(std::uint32_t group) const {
    return group == 0 ? std::string{} : state_.plan().groups[group - 1].id;
}

std::string room::group_of(const member& who) const { return group_id(who.group); }

// A group that the workshop does not have is not chosen.
void room::choose_group(member& who, std::string_view group) const {
    const auto& groups = state_.plan().groups;
    const auto found =
        std::find_if(groups.begin(), groups.end(), [&](const stakeholder_group& one) { return one.id == group; });
    if (found != groups.end()) who.group = static_cast<std::uint32_t>(found - groups.begin()) + 1;
}

// As whom this voter's ballots on an item are cast.
std::string room::voter_in(member& who, const item& vote) {
    if (is_by_tables(vote)) return who.table == nullptr ? std::string{} : voter_of_table(*who.table);
    if (vote.ballots == secrecy::named) return core::to_text(who.participant);
    const auto number = votes_.try_emplace(vote.id, static_cast<std::uint32_t>(votes_.size()) + 1).first->second;
    if (who.voter_in != number) {
        who.voter = who_is_who_.voter(who.token.text(), vote.id);
        who.voter_in = number;
    }
    return core::to_text(who.voter);
}

event room::ballot_by(member& who, core::cast asked) {
    const item_state* it = state_.find(asked.item);
    core::actor actor{who.as, {}, group_of(who), who.name != nullptr, who.on_tablet};
    if (who.as == role::voter)
        actor.voter =
            it != nullptr ? voter_in(who, it->plan) : core::to_text(who_is_who_.voter(who.token.text(), asked.item));
    return core::ballot_of(state_, std::move(actor), std::move(asked));
}

way_in room::way() const {
    const auto chosen =
        std::find_if(ways_.begin(), ways_.end(), [this](const way_in& one) { return one.host == chosen_host_; });
    return chosen != ways_.end() ? *chosen : ways_.empty() ? way_in{} : ways_.front();
}

void room::move_to(std::vector<way_in> ways) {
    ways_ = std::move(ways);
    tell_way();
}

void room::choose_way(member_id from, const member& who, const std::string& host) {
    const bool known = std::any_of(ways_.begin(), ways_.end(), [&](const way_in& one) { return one.host == host; });
    if (who.as != role::facilitator || !known)
        return out_.reply(from,
            core::refused_frame("", "",
                who.as != role::facilitator ? refusal{reason::not_allowed, "", {}}
                                            : refusal{reason::bad_message, "", "host must be one of pages.hosts"},
                who.lang));
    chosen_host_ = host;
    tell_way();
}

// The addresses of pages hold their keys. Whoever proved a key reads them with it, and nobody else does.
std::string room::pages_for(const member& desk, const way_in& in) {
    if (!desk.proves || in.pages.empty()) return in.pages;
    return core::veiled_json(in.pages, who_is_who_.keys().facilitator, core::to_text(out_.random()));
}

void room::tell_way() {
    const way_in in = way();
    for (const role to : {role::stage, role::organiser})
        out_.broadcast(to, "join", std::make_shared<const std::string>(core::join_frame(in.join, {})));
    for (const auto& [id, who] : members_)
        if (who.as == role::facilitator && !who.visiting) out_.reply(id, core::join_frame(in.join, pages_for(who, in)));
}

// Taking part is recorded once a voter's group is known (or the workshop has none), apart from any ballot.
void room::join_if_new(const member& who, std::int64_t now_ms) {
    if (who.as != role::voter || is_outside(who)) return;
    participant_joined came{
        core::to_text(who.participant), group_of(who), who.name == nullptr ? std::string{} : *who.name, who.on_tablet};
    const auto known = state_.participants().find(came.participant);
    if (known != state_.participants().end() && known->second.group == came.group && known->second.name == came.name)
        return;
    // Nobody fills the log by going from group to group. A ballot says the group by itself.
    if (known != state_.participants().end() && !moves_.take(who.participant, now_ms)) return;
    const auto joined = std::make_shared<const keyed_event>(std::move(came));
    if (state_.objection(joined->what())) return;
    if (!log_.is_paused())
        propose(joined, {}, whole_minute(now_ms / 1000));
    else if (!who.visiting)
        unjoined_.insert(core::to_text(who.participant));
}

void room::leave(member_id who) {
    const auto found = members_.find(who);
    if (found == members_.end()) return;
    count_out(who, found->second);
    if (found->second.polls) polls_.erase(who);
    members_.erase(found);
    if (walls_.erase(who) > 0) tell_walls();
    room_moved_ = true;
}

void room::take_keys(const core::page_keys& fresh) {
    who_is_who_ = who_is_who_.with(fresh);
    std::vector<std::pair<member_id, core::language>> old;
    for (const auto& [id, who] : members_)
        if (who.as != role::voter || (who.on_tablet && !who.visiting)) old.emplace_back(id, who.lang);
    for (const auto& [id, lang] : old) send_away(id, "key-changed", lang);
}

void room::tell_walls() {
    here_.walls.clear();
    for (const auto& [wall, screen] : walls_) here_.walls.push_back(screen);
}

void room::count_in(member_id id, member& who) {
    if (who.as != role::voter || who.visiting) return;
    const item_state* on = watch();
    present& here = connected_[who.participant];
    here.sockets.push_back(id);
    if (here.sockets.size() == 1) {
        note_caster(who, true);
        ++here_.connected;
    } else {  // the newest hello says which group it is
        set_missing(here, false);
        --here_.by_group[group_id(here.group)];
    }
    here.group = who.group;
    ++here_.by_group[group_id(here.group)];
    set_missing(here, can_vote(who.participant, here.group) && (on == nullptr || !has_voted(who, *on)));
}

void room::count_out(member_id id, const member& who) {
    if (who.as != role::voter || who.visiting) return;
    const auto found = connected_.find(who.participant);
    if (found == connected_.end()) return;
    std::erase(found->second.sockets, id);
    if (!found->second.sockets.empty()) return;
    note_caster(members_.at(id), false);
    if (!unjoined_.empty()) unjoined_.erase(core::to_text(who.participant));
    set_missing(found->second, false);
    --here_.connected;
    --here_.by_group[group_id(found->second.group)];
    connected_.erase(found);
}

// Whoever has yet to choose a stakeholder group is only looking at the page, and so is who came after the door was
// locked.
bool room::can_vote(const core::pseudonym& participant, std::uint32_t group) const {
    return !lacks_group(group) && !is_outside(participant);
}

bool room::lacks_group(std::uint32_t group) const {
    return group == 0 && !state_.plan().groups.empty() && state_.plan().rules.group_required;
}

void room::set_missing(present& here, bool missing) {
    if (here.missing == missing) return;
    here.missing = missing;
    here_.missing += missing ? 1 : -1;
    here_.missing_by_group[group_id(here.group)] += missing ? 1 : -1;
}

// The workshop has other groups now: who is here stays in theirs, and who chose one that is gone has none.
void room::regroup(const std::vector<std::string>& before) {
    const std::vector<std::string> now = state_.group_ids();
    const auto moved = [&](std::uint32_t group) {
        const auto place = group == 0 ? now.end() : std::find(now.begin(), now.end(), before[group - 1]);
        return place == now.end() ? 0 : static_cast<std::uint32_t>(place - now.begin()) + 1;
    };
    for (auto& [id, who] : members_) who.group = moved(who.group);
    here_.by_group.clear();
    here_.missing_by_group.clear();
    here_.missing = 0;
    for (auto& [participant, here] : connected_) {
        here.group = moved(here.group);
        here.missing = false;
        ++here_.by_group[group_id(here.group)];
    }
    watch(true);
}

bool room::has_voted(member& who, const item_state& it) {
    return !it.rounds.empty() && !it.now().by_voter().empty() &&
        it.now().by_voter().find(voter_in(who, it.plan)).has_value();
}

// Who is missing is known of one round at a time, that of the vote on the stage. Whenever it is another one, everybody
// is looked up once. Null where no vote is on the stage.
const item_state* room::watch(bool anew) {
    const item_state* on = state_.find(state_.stage().item);
    if (on != nullptr && on->rounds.empty()) on = nullptr;
    std::pair<std::string, round_number> now;
    if (on != nullptr) now = {on->plan.id, on->now().number};
    if (now == watched_ && !anew) return on;
    watched_ = std::move(now);
    for (auto& [participant, here] : connected_) set_missing(here, can_vote(participant, here.group));
    if (on != nullptr && !on->now().by_voter().empty())
        for (auto& [id, who] : members_)
            if (who.as == role::voter && !who.visiting && has_voted(who, *on)) mark_voted(who.participant);
    return on;
}

void room::mark_voted(const core::pseudonym& participant) {
    if (const auto found = connected_.find(participant); found != connected_.end()) set_missing(found->second, false);
}

// Who can vote in the current round of an item now: those who have, and those who are here and have not. Nothing where
// nobody is connected, as right after a start, or where other nodes have not said it: then nobody can tell who is in
// the hall.
std::optional<attendance> room::heads_in(const item_state& it) {
    const vote_round& round = it.now();
    const core::round_id closing{it.plan.id, round.number};
    if ((here_.connected == 0 && !others_.have_voters()) || !others_.watch(closing)) return std::nullopt;
    attendance heads;
    for (const auto& [group, ballots] : round.voted) heads.by_group[group] = ballots;
    if (watch() == &it) {
        for (const auto& [group, missing] : here_.missing_by_group)
            if (missing > 0) heads.by_group[group] += missing;
    } else {
        std::unordered_set<core::pseudonym, key_hash> seen;
        for (auto& [id, who] : members_)
            if (who.as == role::voter && !who.visiting && seen.insert(who.participant).second &&
                can_vote(who.participant, who.group) && !has_voted(who, it))
                ++heads.by_group[group_of(who)];
    }
    // What other nodes say is a moment old: who has voted since must not make more people than have joined.
    const core::presence elsewhere = others_.beside({}, closing);
    for (const auto& [group, missing] : elsewhere.missing_by_group)
        if (const std::uint64_t known = heads.of(group); missing > 0 && known < state_.voters_of(group))
            heads.by_group[group] = std::min(known + missing, state_.voters_of(group));
    for (const auto& [group, people] : heads.by_group) heads.all += people;
    if (elsewhere.missing > 0 && it.plan.ballots == secrecy::secret)
        heads.all = std::min(heads.all, std::max(state_.voters(), round.ballots_told()));
    if (it.plan.ballots == secrecy::secret || state_.plan().groups.empty()) heads.by_group.clear();
    return heads;
}

// What closes a round says in the log who could have voted in it.
event room::with_heads(event decided) {
    auto* done = std::get_if<act>(&decided);
    const bool closes = done != nullptr && (done->what == deed::close || (done->what == deed::annul && !done->option));
    const item_state* it = closes ? state_.find(done->item) : nullptr;
    const bool is_current = it != nullptr && !it->rounds.empty() && done->round.value_or(0) == it->now().number;
    if (is_current && it->now().status == item_status::open) done->voters = heads_in(*it);
    return decided;
}

bool room::idle() const {
    if (!members_.empty() || !moved_.empty() || !openings_.empty()) return false;
    if (!flights_.empty() || !left_out_since_.empty()) return false;
    if (std::any_of(keys_.begin(), keys_.end(), [this](const auto& one) { return is_spare(one.first); })) return false;
    if (std::any_of(doors_.begin(), doors_.end(), [](const auto& one) { return !one.second.since.empty(); }))
        return false;
    return std::none_of(
        state_.items().begin(), state_.items().end(), [](const auto& it) { return it->ends.has_value(); });
}

}  // namespace sawt::room
