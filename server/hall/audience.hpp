// The sessions of one room on one core, by role. What the room says crosses to the core in batches and is handed out
// here. Only that core touches it.
#pragma once

#include "server/core/message.hpp"
#include "server/net/fan_out.hpp"

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace sawt::hall {

class session;

// One thing that a room says to clients on one core.
struct saying {
    enum class kind : std::uint8_t { welcome, reply, broadcast, dismiss, subscribe, questions, hurry };
    kind what;
    core::role to = core::role::voter;          // welcome, broadcast, hurry
    core::language in{};                        // dismiss
    std::uint32_t feed = 0;                     // welcome, broadcast: of watchers, in place of `to`
    std::uint64_t number = 0;                   // the session; questions: milliseconds since the last of these
    std::string text;                           // welcome, reply; dismiss: the reason; broadcast: the subject
    net::frame shared;                          // broadcast, questions
    net::topic_id topic = net::topic_id::none;  // broadcast, if it is only for the followers of an open vote
};

class audience {
public:
    explicit audience(int phone_tallies_a_second);

    // The number under which the room knows this session: never used again.
    std::uint64_t enter(session& who);
    void leave(std::uint64_t number);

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
    net::fan_out& voters() { return by_role_[static_cast<std::size_t>(core::role::voter)]; }
    void broadcast(saying& one);
    void fit_to_room(std::size_t room_size);
    void announce_pace();
    session* find(std::uint64_t number) const;
    void send_questions_to_some(net::frame newest, std::uint64_t elapsed_ms);

    std::vector<seat> seats_;
    std::vector<std::uint32_t> free_;
    std::array<net::fan_out, core::role_count> by_role_;
    std::chrono::milliseconds spread_{0};  // of a round of the phones
    std::chrono::milliseconds announced_interval_;
    std::map<std::uint32_t, net::fan_out> by_feed_;
    net::frame questions_;  // the newest snapshot, without a WebSocket frame
    std::uint32_t questions_version_ = 1;
    std::size_t next_seat_ = 0;
};

}  // namespace sawt::hall
