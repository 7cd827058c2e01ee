// The sessions of one room on one core, by role. What the room says crosses to the core in batches and is handed out
// here. Only that core touches it.
#pragma once

#include "server/core/message.hpp"
#include "server/hall/live_tallies.hpp"
#include "server/net/fan_out.hpp"

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace sawt::hall {

class session;

struct live_tally {
    std::string item;
    std::shared_ptr<const std::string> text;  // without a WebSocket frame
};

// One thing that a room says to clients on one core.
struct saying {
    enum class kind : std::uint8_t { welcome, reply, broadcast, dismiss, subscribe, questions, hurry };
    kind what;
    core::role to = core::role::voter;         // welcome, broadcast, hurry
    core::language in{};                       // dismiss
    std::uint32_t feed = 0;                    // welcome, broadcast: of watchers, in place of `to`
    std::uint64_t number = 0;                  // the session; questions: milliseconds since the last of these
    std::string text;                          // welcome, reply; dismiss: the reason; broadcast: the subject
    net::frame shared;                         // broadcast, questions
    std::shared_ptr<const live_tally> live{};  // broadcast, if it is a live tally for voters
};

class audience {
public:
    audience(boost::asio::io_context& core, int phone_tallies_a_second);

    // The number under which the room knows this session: never used again.
    std::uint64_t enter(session& who);
    void leave(std::uint64_t number);

    // "" for no vote.
    void follow(std::uint64_t number, std::string item);

    // `room_size`: the room's sessions on all cores.
    void hear(std::vector<saying> all, std::size_t room_size);
    void dismiss_all(std::string_view reason);
    void dismiss_revoked_watchers();

    // How many do not take what waits for them.
    std::size_t behind() const;

    // From one live result on a phone to the next, at the current load.
    std::chrono::milliseconds tally_interval() const;

private:
    struct seat {
        session* who = nullptr;
        std::uint32_t turn = 0;            // how many have sat here before
        std::uint32_t questions_seen = 0;  // the version that it has; 0 if it does not follow the questions
    };

    net::fan_out& listeners_of(const saying& one);
    net::fan_out& listeners_for(const session& who, const saying& welcome);
    void tell_voters(const saying& one);
    void fit_to_room(std::size_t room_size);
    void announce_pace();
    session* find(std::uint64_t number) const;
    void send_questions_to_some(net::frame newest, std::uint64_t elapsed_ms);

    std::vector<seat> seats_;
    std::vector<std::uint32_t> free_;
    std::array<net::fan_out, core::role_count> by_role_;
    net::fan_out paced_voters_;      // those who can be told to expect messages less often; the others are in by_role_
    net::fan_out on_demand_voters_;  // paced too, and their live tallies come from live_
    std::shared_ptr<live_tallies> live_;
    std::chrono::milliseconds live_interval_min_;
    std::chrono::milliseconds announced_interval_;
    std::map<std::uint32_t, net::fan_out> by_feed_;
    net::frame questions_;  // the newest snapshot, without a WebSocket frame
    std::uint32_t questions_version_ = 1;
    std::size_t next_seat_ = 0;
};

}  // namespace sawt::hall
