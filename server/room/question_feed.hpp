// Sends a room's audience questions to those who follow them: one snapshot per audience, at a limited rate. Only on the
// room's thread.
#pragma once

#include "server/room/member_registry.hpp"

namespace sawt::room {

class question_feed {
public:
    static constexpr int phone_interval_ms = 2000;
    static constexpr int screen_interval_ms = 1000;  // for the projector, the console and organisers

    question_feed(const workshop& state, const core::identity& identities, member_registry& members, room_port& out)
        : state_(state), identities_(identities), members_(members), out_(out) {}

    // What a welcome says about questions, as core::guest::questions wants it.
    std::string welcome_members(const member& who);

    // Call after a facilitator's command took effect, before its change is broadcast. The screens follow it at once.
    void note_command(const act& command);

    void tick(std::int64_t now_ms);

private:
    struct snapshot {
        frame text;
        std::pair<entry_number, entry_number> version;  // the board's last change, and the projected question
    };
    struct schedule {
        entry_number change = 0;  // the last that was sent
        std::int64_t sent_ms = 0;

        bool take(entry_number newest, std::int64_t now_ms, int interval_ms);
    };

    const frame& snapshot_for(core::role who);
    void send_to_screens();
    void notify_author(const question& moderated);

    const workshop& state_;
    const core::identity& identities_;
    member_registry& members_;
    room_port& out_;
    std::array<snapshot, core::role_count> snapshots_{};
    schedule phones_, screens_;
};

}  // namespace sawt::room
