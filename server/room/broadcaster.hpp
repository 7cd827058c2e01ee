// What a room tells whole audiences: changes at once; tallies, presence and heartbeats at ticks, once they have moved.
#pragma once

#include "server/room/arrivals.hpp"
#include "server/room/member_registry.hpp"

#include <set>

namespace sawt::room {

class broadcaster {
public:
    static constexpr int room_ms = 1000;            // `room` at most once a second
    static constexpr int heartbeat_ms = 2000;       // a sign of life at least every two,
    static constexpr int calm_heartbeat_ms = 6000;  // to phones while no vote is open every six
    static constexpr int full_ms = 10'000;          // so long a full house is told after it was noticed last

    broadcaster(const workshop& state, counts& counted, const disclosure::result_finder& find_results,
        member_registry& members, const arrivals& arrived, room_port& out)
        : state_(state),
          counts_(counted),
          find_results_(find_results),
          members_(members),
          arrivals_(arrived),
          out_(out) {}

    // For each entry: the first as soon as it is applied, the second before its receipt is sent.
    void tell_change(const event& what, const applied& did, std::int64_t now_ms);
    void note_entry(const event& what, const applied& did, std::int64_t now_ms);

    // For a command that closed a round whose list follows. Screens learn of it together with the result, so that no
    // chart disappears in between, unless the list takes long.
    void tell_with_list(const act& closing, const applied& did, std::int64_t now_ms);

    void tell_tally(const std::string& item, round_number round, bool view_changed);
    void tell_room(std::int64_t now_ms, bool at_once);

    // These are told at a later tick.
    void note_tally(const std::string& item, round_number round) { moved_.emplace(item, round); }
    void note_presence() { room_moved_ = true; }
    void note_full(core::full_house found, std::int64_t now_ms);
    void note_listener(core::role as) { rooms_told_[static_cast<std::size_t>(as)].text.clear(); }
    bool has_news() const { return !moved_.empty(); }
    void tick(std::int64_t now_ms);

private:
    core::visible_workshop visible_to(core::role to) const { return {state_, core::audience_of(to)}; }
    void broadcast_change(const event& what, const applied& did, std::int64_t now_ms);
    void tell_postponed(std::int64_t now_ms);
    bool has_moved(const std::string& item, round_number round);
    void note_attendance();
    void tell_plan();
    void tell_projects(const std::string& item, round_number number);
    void tell_table(const event& what, const applied& did);

    const workshop& state_;
    counts& counts_;
    const disclosure::result_finder& find_results_;
    member_registry& members_;
    const arrivals& arrivals_;
    room_port& out_;
    entry_number pictured_ = 0;                            // of the stage that was told last
    std::map<core::round_id, std::int64_t> last_ballots_;  // when the newest one of a round came
    std::map<core::round_id, std::shared_ptr<const disclosure::shown_result>> results_told_;  // to phones, last

    std::pair<std::string, round_number> newest_moved_;  // since the last tick; it is in the set below
    std::set<std::pair<std::string, round_number>> moved_;
    bool room_moved_ = false;
    std::array<std::uint64_t, 8> attendance_noted_{};  // what the attendance of an unclosed round depends on
    entry_number planned_ = 0;                         // the entry that the plan was told at last

    struct postponed_close {
        event what;
        applied did;
        std::int64_t since_ms = 0;
    };
    std::optional<postponed_close> postponed_;

    // What each role was told of the room, when it may be told again, and when its next sign of life is due.
    struct told_room {
        std::string text;
        std::int64_t next_ms = 0;
        std::int64_t beat_ms = 0;
    };
    std::array<told_room, core::role_count> rooms_told_;
    std::int64_t room_looked_ms_ = 0;
    std::int64_t full_noted_ms_ = 0;
};

}  // namespace sawt::room
