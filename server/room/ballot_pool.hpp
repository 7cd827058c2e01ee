// Keeps the live result of an anonymous vote from showing one person's ballot. A few ballots are held back, and each
// new one releases one of them or itself, so a movement of the chart could belong to any of at least three voters.
// It depends only on the log and the workshop's secret, so all nodes and restarts agree. On the room's thread only.
#pragma once

#include "server/core/identity.hpp"

#include <sawt/workshop.hpp>

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace sawt::room {

class ballot_pool {
public:
    static constexpr std::size_t held_min = 2;
    static constexpr std::uint64_t testers_max = 2;  // so few participants are a facilitator who tries the vote

    // What the room may see of a round.
    struct released {
        std::shared_ptr<const round_votes> votes;  // null while it may see only the turnout
        std::uint64_t held = 0;                    // ballots that `votes` lacks
        std::uint64_t needs = 0;                   // first ballots until the next release; 0 if none is held back
    };

    ballot_pool(const workshop& state, const core::identity& secrets) : state_(state), secrets_(secrets) {}

    // Call these before and after the state applies each entry.
    void before(const event& what);
    void after(const event& what, const applied& did);

    // The round as it is now, or as it was when the projector was frozen.
    released release(const item_state& it, const vote_round& round, bool frozen) const;

    // Whether `release` has no votes.
    bool shows_only_turnout(const item_state& it, const vote_round& round, bool frozen) const;

private:
    struct shown_ballot {
        std::string ballot;
        std::string group;
    };

    // The voter's newest ballot is in the round. `shown` is the one that the result has instead, if any.
    struct held_ballot {
        std::string voter;
        shown_ballot shown;
    };

    // A falling bar would identify a change among first ballots, so each kind has its own pool.
    struct pools {
        round_number round = 0;
        std::vector<held_ballot> first;
        std::vector<held_ballot> changes;
    };

    void take(const ballot_cast& cast, const item_state& it);
    void hold(std::vector<held_ballot>& pool, const item& vote, const std::string& voter, shown_ballot shown) const;
    bool is_test(const vote_round& round) const;
    released release_now(const item_state& it, const vote_round& round) const;

    const workshop& state_;
    const core::identity& secrets_;
    std::map<std::string, pools, std::less<>> open_;  // by item
    std::optional<shown_ballot> replaced_;            // by the entry that is being applied
    std::uint64_t joined_ = 0;                        // since the last reset, including those who were locked out
    std::shared_ptr<const round_votes> frozen_votes_;
    released frozen_;
};

// Whether a result would tell something about one voter of this round: their ballot or their group.
bool is_open_and_anonymous(const item& vote, const vote_round& round);

// Whether it has a pool. Written answers have none, because they are written to be shown.
bool has_pool(const item& vote, const vote_round& round);

}  // namespace sawt::room
