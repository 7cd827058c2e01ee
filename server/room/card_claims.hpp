// Claims of voting cards. A hello with a card is answered only when the claim is in the log, or after a delay if the
// card is wrong; this class decides which, and keeps the hellos that wait. Only on the room's thread.
#pragma once

#include "server/room/log_watch.hpp"
#include "server/room/member_registry.hpp"
#include "server/room/pace.hpp"

namespace sawt::room {

class card_claims {
public:
    static constexpr int wrong_card_delay_ms = 1000;

    card_claims(const workshop& state, const core::identity& identities, const log_watch& log, pending_writes& pending,
        member_registry& members)
        : state_(state), identities_(identities), log_(log), pending_(pending), members_(members) {}

    // Handles the card in an admitted hello, if it has one. Sets the member's card_problem, or proposes the claim.
    void begin(member_id from, member& who, const core::hello& says, std::int64_t now_ms);

    // Whether this member's welcome must wait.
    bool is_waiting(member_id who) const { return !waiting_.empty() && waiting_.contains(who); }

    // Ends the wait, if any, and returns what the hello asked for.
    core::wishes release(member_id who);

    // The members whose wrong card is to be answered by now.
    std::vector<member_id> due(std::int64_t now_ms);

private:
    struct waiting_hello {
        core::wishes wants;
        std::int64_t due_ms = 0;  // 0 while it waits for the log
    };

    const workshop& state_;
    const core::identity& identities_;
    const log_watch& log_;
    pending_writes& pending_;
    member_registry& members_;
    std::unordered_map<member_id, waiting_hello, key_hash> waiting_;
    std::deque<std::pair<std::int64_t, member_id>> delayed_;  // by time

    // By device, never by address or card number: either would let one guesser lock other people out.
    pace attempts_{5, 2};
};

}  // namespace sawt::room
