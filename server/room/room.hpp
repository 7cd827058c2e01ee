// The live workshop: the only writer of its state. Commands come in, are decided, wait for the log, are applied where
// the log put them, and are answered; at each tick the views that moved are rendered once for each audience and handed
// out. Pure: time comes in, and all that leaves goes through room_port. One thread at a time (the room's home core).
#pragma once

#include "server/core/frames.hpp"
#include "server/core/sealing.hpp"
#include "server/core/views.hpp"
#include "server/log/event_log.hpp"
#include "server/room/arrivals.hpp"
#include "server/room/counts.hpp"
#include "server/room/keyed_queue.hpp"
#include "server/room/log_watch.hpp"
#include "server/room/member.hpp"
#include "server/room/other_nodes.hpp"
#include "server/room/pace.hpp"
#include "server/room/welcomes.hpp"

#include <array>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <variant>
#include <vector>

namespace sawt::room {

using frame = std::shared_ptr<const std::string>;
using random_bytes = std::array<unsigned char, 16>;

class room_port {
public:
    virtual ~room_port() = default;

    // Wants a place in the log; it comes back by follow(), or not_saved() is called.
    virtual void append(log::proposal what) = 0;

    // Keeps the key of a secret vote's round with the workshop's secrets, or destroys it there. Answered by key_kept().
    virtual void keep_key(const core::round_id& of, const std::optional<core::sealing_key>& key) = 0;

    // Delivers the welcome and, from then on, everything broadcast to that role.
    virtual void welcome(member_id to, core::role as, std::string text) = 0;

    // To one client alone, in order, never dropped.
    virtual void reply(member_id to, std::string text) = 0;

    // To all of a role. With a subject only the newest frame of that subject waits at a slow client; without, all do,
    // in order.
    virtual void broadcast(core::role to, const std::string& subject, frame text) = 0;

    // Counts on another thread; answered by counted().
    virtual void count(count_key of, std::shared_ptr<const round_votes> votes) = 0;

    // For a new voter's token and a new item's id: asked for when one is made, so that a ballot does not pay for it.
    virtual random_bytes random() = 0;

    // Microseconds of which only differences mean something.
    virtual std::int64_t stopwatch_us() = 0;

    // How many clients do not take what waits for them.
    virtual std::size_t behind() = 0;

    // Says bye for this reason and ends the client. The room has forgotten it already.
    virtual void dismiss(member_id who, std::string_view reason, core::language in) = 0;
};

// An address under which people find the room, and what is told of it.
struct way_in {
    std::string host;   // "192.168.1.7:8080"
    std::string join;   // J of the protocol as JSON text, for all but voters
    std::string pages;  // P of the protocol as JSON text, for the desk
};

class room {
public:
    static constexpr int tick_ms = 100;                // how often it is to be ticked,
    static constexpr int moved_tick_ms = 10;           // and where has_news(): a tally is as fresh as the last of these
    static constexpr int room_ms = 1000;               // `room` at most once a second
    static constexpr int heartbeat_ms = 2000;          // a sign of life at least every two,
    static constexpr int calm_heartbeat_ms = 6000;     // to phones while no vote is open every six
    static constexpr std::size_t waiting_max = 64;     // unanswered messages of one client
    static constexpr std::size_t deferred_max = 1000;  // acts that wait for those before them
    static constexpr int full_ms = 10'000;             // so long a full house is told after it was noticed last

    // `messages_in_10_s` are those that one client may send.
    room(core::identity who_is_who, room_port& out, std::uint32_t messages_in_10_s = 200);
    ~room();

    // Replays one stored entry before the room opens. Nothing is sent.
    applied replay(const entry& what, const hash& leaf);

    const workshop& state() const { return state_; }
    const core::identity& identities() const { return who_is_who_; }
    bool saving() const { return here_.saving; }
    const std::optional<core::rush>& rush() const { return here_.rush; }  // voters come faster than people do

    void hello(member_id from, const core::hello& says, std::int64_t now_ms);
    void say(member_id from, core::message says, std::int64_t now_ms);
    void leave(member_id who);

    // The pages have other keys from now on. Whoever came in with an old one is told so and ended.
    void take_keys(const core::page_keys& fresh);

    // How people come in from now on, the best way first. What a facilitator chose stays chosen while it is there.
    void move_to(std::vector<way_in> ways);

    // The server is full. It is told to the desk until that has not been said again for a while.
    void note_full(core::full_house found, std::int64_t now_ms);

    // A cast by HTTP: one message of a voter with no socket; its one answer goes to reply(from, …).
    void visit(member_id from, const std::string& token, const core::posted_cast& says, core::language in,
        std::int64_t now_ms);

    // A facilitator's command by HTTP, whose key the caller has checked. Its one answer goes to reply(from, …).
    void run_command(member_id from, act command, core::language in, std::int64_t now_ms);

    // A hello by HTTP. Its one answer goes to reply(from, …) or dismiss(from, …): a welcome, as soon as it would say
    // something new, or else `room` after a while.
    void poll(member_id from, core::posted_hello says, std::int64_t now_ms);
    void end_polls();

    // The next entries of the log, whoever wrote them: each is folded, and whoever waits for it is answered. One that
    // was folded before only answers. Throws std::logic_error at a gap.
    void follow(std::span<const log::placed> entries, std::int64_t now_ms);

    // Of all that was appended and has not come back, nothing is waited for any more. If it was kept all the same, it
    // comes by follow() like another node's.
    void not_saved(std::int64_t now_ms);

    // Where nodes share the log: the room has all that the log had at `as_of_ms`; or that could not be found out.
    void confirmed(std::int64_t as_of_ms, std::int64_t now_ms);
    void unconfirmed(std::int64_t now_ms);

    // Who is at this node, for the others ("" for nobody), and what they say.
    std::string present_here();
    void present_elsewhere(const std::vector<std::string>& nodes);

    // The keys of secret rounds as they are stored, after the entries of the same moment.
    const std::map<core::round_id, core::sealing_key>& round_keys() const { return keys_; }
    void take_round_keys(std::map<core::round_id, core::sealing_key> stored) { keys_ = std::move(stored); }

    // Whether the key that keep_key was asked for is on the disk, or gone from it.
    void key_kept(const core::round_id& of, bool done, std::int64_t now_ms);

    void counted(const count_key& of, const round_result& result, std::int64_t took_us);

    // The answer of GET …/results. Without a key it is made of what was counted anyway.
    std::string results(bool with_key);

    // The answer of GET …/round: all that this role may see of one round. Nothing where it knows of no such round.
    std::optional<std::string> whole_round(const core::round_id& of, core::role as);

    // The entry of the last act that took effect: what was worked out before it may tell what must no longer be told.
    entry_number last_act() const { return last_act_; }

    // A ballot that took the place of an earlier one of the same voter.
    struct later_ballot {
        entry_number entry = 0;
        utc_seconds at = 0;
    };

    // What came in place of the ballot that an entry holds; nothing where that is none, still stands, or was secret.
    std::optional<later_ballot> replaced(entry_number ballot) const;

    void tick(std::int64_t now_ms);

    // True while no tick is needed: nobody is here, nothing moved, no countdown runs.
    bool idle() const;

    // Ballots have been counted since the last tick.
    bool has_news() const { return !moved_.empty(); }

private:
    // Whoever waits for an answer, and what was asked: its id, item and round stand in the answer.
    struct waiter {
        member_id who;
        std::shared_ptr<const keyed_event> asked;
        std::uint32_t times = 1;  // that this client sent it; each gets its answer
    };

    // Who is connected, by participant: a second tab is not a second person.
    struct present {
        std::vector<member_id> sockets;
        std::uint32_t group = 0;  // as of a member
        std::uint32_t came = 0;   // the entry that they joined at, once a ballot has asked for it
        bool missing = false;     // can vote in the round that is watched, and has not
    };

    using place_or_refusal = std::variant<log::place, refusal>;

    // An event on its way to its place in the log, and who wants to know of it.
    struct flight {
        std::shared_ptr<const keyed_event> what;
        std::optional<member_id> by{};               // whose message it is
        bool is_own = false;                         // of this node
        std::vector<waiter> repeated{};              // the same message, come again meanwhile
        core::pseudonym caster{};                    // of a ballot: who joined as that
        std::shared_ptr<const keyed_event> asked{};  // what was asked, where that is sealed in the log

        const event& question() const { return (asked == nullptr ? what : asked)->what(); }
    };

    // The ballots of a closed secret round on their way into the log, opened.
    struct opening {
        std::vector<ballot_opened> all;  // empty until the first of them is proposed
        std::size_t flying = 0;
        std::int64_t again_ms = 0;                               // not before, since the log could not save
        std::optional<std::pair<flight, log::place>> closed_by;  // answered when there is a result
    };

    member* admit(member_id from, const core::hello& says, std::int64_t now_ms);
    void send_away(member_id who, std::string_view reason, core::language in);
    core::guest voter_as_guest(member& who, const core::wishes& wants);
    std::string welcome_of(const member& who, const core::guest& guest, std::int64_t now_ms);
    void welcome(member_id id, member& who, const core::wishes& wants, std::int64_t now_ms);
    void answer_if_due(member_id id, held_poll& asked, std::int64_t now_ms);
    void answer_polls(std::int64_t now_ms);
    way_in way() const;
    std::string pages_for(const member& desk, const way_in& in);
    void tell_way();
    void choose_way(member_id from, const member& who, const std::string& host);
    void recall(member& who) const;
    void join_if_new(const member& who, std::int64_t now_ms);
    event ballot_by(member& who, core::cast asked);
    void take_cast(member_id id, member& who, core::cast asked, std::int64_t now_ms);
    void take_act(member_id id, member& who, const core::act_request& asked, std::int64_t now_ms);
    void take_deferred(std::int64_t now_ms);
    flight& propose(std::shared_ptr<const keyed_event> what, std::optional<member_id> by, utc_seconds at);
    bool is_joining(const core::pseudonym& participant) const;
    bool answer_if_known(member_id who, const std::shared_ptr<const keyed_event>& asked);
    void answer(member_id who, const event& asked, const place_or_refusal& with);
    void answer_all(const flight& landed, const place_or_refusal& with);
    void refuse(member_id who, const event& asked, const refusal& why) { answer(who, asked, why); }
    flight land(const std::shared_ptr<const keyed_event>& what);
    void note_saving(std::int64_t now_ms);
    void find_caster(flight& of_another);
    void note_caster(member& who, bool is_here);
    void leave_out_own(std::int64_t now_ms);
    act without_newcomers(const item_state& it, const vote_round& round, entry_number since);
    void apply(const flight& what, const log::placed& place, std::int64_t now_ms);
    bool has_moved(const std::string& item, round_number round);
    entry_number standing_before(const event& what) const;
    entry_number note_ballot(const flight& cast, const applied& did, const log::place& at);
    void note_replaced(entry_number ballot, const applied& did, const later_ballot& by);
    void tell_other_phones(const present& here, const flight& cast, const applied& did, const hash& leaf);
    void tell_change(const applied& did, std::int64_t now_ms);
    void tell_tally(const std::string& item, round_number round, bool view_changed);
    void tell_room(std::int64_t now_ms, bool at_once);
    void tell_plan();
    void tell_projects(const item_state& it, const vote_round& round);
    void tell_table(const event& what, const applied& did);
    void close_ended(std::int64_t now_ms);
    std::shared_ptr<const keyed_event> asked_as(event ballot, bool is_sealed) const;
    void propose_sealed(member_id who, const core::pseudonym& caster, const std::shared_ptr<const keyed_event>& ballot);
    bool awaits_key(const event& decided, member_id who, const core::act_request& asked);
    void note_opening(const applied& did);
    bool opens_by(const flight& what, const log::place& at, const applied& did, std::int64_t now_ms);
    void open_later(std::int64_t now_ms);
    void open_more(std::int64_t now_ms);
    void has_landed(const ballot_opened& one, std::int64_t now_ms);
    bool is_spare(const core::round_id& key) const;
    void drop_keys(std::int64_t now_ms);
    std::vector<act> leaving_out(const event& lock);
    void turn_away(const event& ballot, const refusal& why, std::int64_t now_ms);
    void tell_turned_away(std::int64_t now_ms);
    std::string group_of(const member& who) const;
    void choose_group(member& who, std::string_view group) const;
    std::string voter_in(member& who, const item& vote);
    void count_in(member_id id, member& who);
    void tell_walls();
    void count_out(member_id id, const member& who);
    std::string group_id(std::uint32_t group) const;
    void regroup(const std::vector<std::string>& before);
    bool has_voted(member& who, const item_state& it);
    bool has_ever_voted(const std::string& token) const;
    bool has_kept_place(const core::hello& says, const std::string& token, bool is_tablet) const;
    void keep_newest(const core::pseudonym& participant, bool is_late);
    bool lacks_group(std::uint32_t group) const;
    bool can_vote(const core::pseudonym& participant, std::uint32_t group) const;
    bool is_outside(const member& who) const;
    bool is_outside(const core::pseudonym& participant) const;
    void turn_lock(std::int64_t now_ms);
    std::vector<std::pair<entry_number, std::string>> newcomers_first(const item_state& it, const vote_round& round);
    core::act_request with_newcomers(core::act_request asked);
    void tell_arrivals(member_id to, const member& who, const core::arrivals_request& asked);
    void set_missing(present& here, bool missing);
    const item_state* watch(bool anew = false);
    void mark_voted(const core::pseudonym& participant);
    std::optional<attendance> heads_in(const item_state& it);
    event with_heads(event decided);

    core::identity who_is_who_;
    room_port& out_;
    std::vector<way_in> ways_;
    std::string chosen_host_;  // "" until a facilitator chooses one
    workshop state_;
    counts counts_{state_, out_};
    const core::result_finder find_results_ = [this](const item_state& it, const vote_round& round,
                                                  core::picture which) { return counts_.find(it, round, which); };
    core::presence here_;  // participants
    std::map<member_id, core::screen_size> walls_;
    entry_number pictured_ = 0;  // of the stage that was told last

    std::unordered_map<member_id, member, key_hash> members_;
    std::unordered_map<core::pseudonym, present, key_hash> connected_;
    std::pair<std::string, round_number> watched_;  // the current round of the item on the stage
    std::map<std::pair<std::string, round_number>, std::int64_t> last_ballots_;  // when the newest one of a round came

    // At the entry of a ballot that counts no more: the entry in its place, and its minute since 1970. Else zeros.
    std::deque<std::pair<std::uint32_t, std::uint32_t>> replaced_;

    std::map<std::string, std::uint32_t, std::less<>> votes_;  // numbers of items, by their ids

    keyed_queue<flight> flights_;
    std::size_t acts_in_flight_ = 0;
    std::unordered_multiset<std::string> joining_;  // participants
    std::unordered_set<std::string> unjoined_;      // whose joining the log could not take
    log_watch log_;
    entry_number last_act_ = 0;

    other_nodes others_;
    // By item, since another node's first ballot on it: the participants who are connected here, by their pseudonyms.
    std::map<std::string, std::unordered_map<std::string, core::pseudonym>> casters_;
    // Until this node has added the latecomers that it knows. Those of a lock it knew only before that took effect.
    std::map<core::round_id, entry_number> left_out_since_;
    std::map<std::pair<core::round_id, entry_number>, std::vector<std::string>> locked_out_;

    bool locking_ = false;                       // a lock is in flight: who joins behind it comes too late
    std::optional<entry_number> locking_since_;  // and so does who joined at that entry or later
    arrivals arrivals_;
    struct deferred_act {
        member_id who;
        core::act_request asked;
    };
    std::map<core::round_id, core::sealing_key> keys_;                     // that are on the disk
    std::optional<std::pair<core::round_id, core::sealing_key>> new_key_;  // on its way there; an `open` waits for it
    std::set<core::round_id> dropped_;                                     // on their way from there
    std::int64_t drop_again_ms_ = 0;
    std::map<core::round_id, opening> openings_;

    std::deque<deferred_act> deferred_;  // acts that wait for the state that the acts before them make

    // Ballots that were refused at the door, by item and round, until the log has their number. What is sent again is
    // the same ballot. They are told together, ever more seldom, so that nobody can fill the log by being refused.
    struct door {
        refusals since;
        std::set<std::uint64_t> seen;
        std::int64_t tell_ms = 0;
        std::int64_t pause_ms = 10'000;
    };
    std::map<std::pair<std::string, round_number>, door> doors_;

    welcomes welcomes_{state_, find_results_};
    std::map<member_id, held_poll> polls_;
    std::map<core::round_id, std::shared_ptr<const core::shown_result>> steps_told_;  // to phones, last
    std::map<core::round_id, std::uint64_t> needs_told_;  // votes needed for the next step, as phones last heard

    std::pair<std::string, round_number> newest_moved_;  // since the last tick; it is in the set below
    std::set<std::pair<std::string, round_number>> moved_;
    bool room_moved_ = false;
    entry_number planned_ = 0;  // the entry that the plan was told at last

    // What each role was told of the room, when it may be told again, and when its next sign of life is due.
    struct told_room {
        std::string text;
        std::int64_t next_ms = 0;
        std::int64_t beat_ms = 0;
    };
    std::array<told_room, core::role_count> rooms_told_;
    std::int64_t room_looked_ms_ = 0;

    std::int64_t full_noted_ms_ = 0;
    pace changes_;  // of voters who cast again and again: hundreds of times at once, then one a second
    pace moves_;    // of voters who go from group to group, or change their name
    pace posts_;    // of messages by HTTP, as a socket counts its own
};

}  // namespace sawt::room
