// The live results of open anonymous votes. The state machine cannot read their ballots, so they are decrypted and
// counted here. A few are held back, and each new one releases one of them or itself, so a movement of the chart could
// belong to any of at least three voters. It depends only on the log and the workshop's secrets, so all nodes and
// restarts agree. On the room's thread only.
#pragma once

#include "server/room/released_ballots.hpp"

#include <map>
#include <memory>
#include <string>

namespace sawt::room {

class ballot_pool {
public:
    static constexpr std::uint64_t testers_max = 2;  // so few participants are a facilitator who tries the vote

    // What the room may see of a round.
    struct released {
        std::shared_ptr<const round_votes> votes;  // null while it may see only the turnout
        std::uint64_t held = 0;                    // ballots that `votes` lacks
        std::uint64_t needs = 0;                   // first ballots until the next release; 0 if none is held back
    };

    ballot_pool(const workshop& state, const core::identity& secrets, const core::round_keys& keys)
        : state_(state), secrets_(secrets), keys_(keys) {}

    // Call this after the state has applied each entry.
    void after(const event& what, const applied& did);

    // The round as it is now, or as it was when the projector was frozen. `votes` never changes.
    released release(const item_state& it, const vote_round& round, bool frozen);

    // The same of an open anonymous vote, but without a copy: `votes` is valid until the next entry.
    released peek(const item_state& it);

    // The box of `peek`; null for any other item.
    const ballot_box* open_box(const item_state* it);

    // Whether `release` has no votes.
    bool shows_only_turnout(const item_state& it, const vote_round& round, bool frozen) const;

private:
    void follow_commands(const applied& did);
    bool is_test(const vote_round& round) const;

    const workshop& state_;
    const core::identity& secrets_;
    const core::round_keys& keys_;
    std::map<std::string, released_ballots, std::less<>> open_;  // by item
    std::uint64_t joined_ = 0;  // since the last reset, including those who were locked out
    std::shared_ptr<const round_votes> frozen_votes_;
    released frozen_;
};

// Whether a result would tell something about one voter of this round: their ballot or their group.
bool is_open_and_anonymous(const item& vote, const vote_round& round);

}  // namespace sawt::room
