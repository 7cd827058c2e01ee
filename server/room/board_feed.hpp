// Keeps open boards up to date, and paces what sorting costs everyone else. On the room's thread only.
#pragma once

#include "server/disclosure/idea_board.hpp"
#include "server/room/ballot_pool.hpp"
#include "server/room/member_registry.hpp"

#include <map>
#include <set>

namespace sawt::room {

// Collects rounds, and releases them at most once in each interval.
class paced_rounds {
public:
    explicit paced_rounds(std::int64_t interval_ms) : interval_ms_(interval_ms) {}

    void add(const core::round_id& round) { waiting_.insert(round); }
    bool empty() const { return waiting_.empty(); }
    std::set<core::round_id> take_due(std::int64_t now_ms);

private:
    std::int64_t interval_ms_;
    std::int64_t taken_ms_ = 0;
    std::set<core::round_id> waiting_;
};

class board_feed {
public:
    board_feed(const workshop& state, ballot_pool& pool, member_registry& members, room_port& out)
        : state_(state), pool_(pool), members_(members), out_(out) {}

    // Replaces the member's subscription. A tick sends the whole board, as soon as the member may see it.
    void subscribe(member_id id, const member& who, const core::board_subscription& wanted);

    // Boards must learn that a command was applied, even if it changed nothing on them.
    void note_command() { last_command_ = state_.last(); }

    void tick(std::int64_t now_ms);

private:
    struct open_board {
        std::map<member_id, bool> readers;  // true once the reader has `sent`
        disclosure::idea_board sent;
        entry_number entry = 0;
        std::int64_t sent_ms = 0;
    };

    void update(const core::round_id& id, open_board& board, std::int64_t now_ms);

    const workshop& state_;
    ballot_pool& pool_;
    member_registry& members_;
    room_port& out_;
    std::map<core::round_id, open_board> boards_;
    entry_number last_command_ = 0;
};

}  // namespace sawt::room
