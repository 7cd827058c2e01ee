// The ballots of one open anonymous round that its live result has, and those that are held back. Ballots are only
// noted as they arrive. They are decrypted when a result is needed, so that neither a receipt nor a replay waits for
// it. On the room's thread only.
#pragma once

#include "server/core/identity.hpp"

#include <sawt/workshop.hpp>

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sawt::room {

class released_ballots {
public:
    static constexpr std::size_t held_min = 2;

    // For a round that has just opened. If it was reopened, its ballots so far have all been shown.
    explicit released_ballots(const item_state& it);

    // The round has a new ballot of this voter. With a random number it may be held back.
    void note(const vote_round& round, std::string_view voter, std::optional<std::uint64_t> draw);

    // The released ballots, without groups or shifts since the round before: either could identify one of them. The
    // next call changes them. `keys` must have the key of a sealed round.
    std::shared_ptr<const round_votes> catch_up(const item_state& it, const core::round_keys& keys);

    // As of `catch_up`: the ballots that it lacks, and the first ballots until one is released.
    std::uint64_t held() const { return held_; }
    std::uint64_t needs() const { return pool_size_ + 1 - first_.size(); }

private:
    struct arrival {
        std::string voter;
        std::string text;  // as it is in the log
        std::string group;
        std::optional<std::uint64_t> draw;
    };

    struct shown_ballot {
        std::string ballot;
        std::string group;
    };

    // `shown` is the ballot that the result has in place of this voter's newest, if any.
    struct held_ballot {
        std::string voter;
        std::optional<shown_ballot> shown;
    };

    void take(const vote_round& round, const arrival& came, const std::string& ballot);
    void release(const vote_round& round, const held_ballot& one);
    void follow_piles(const item_state& it, const core::round_keys& keys);
    void follow_hands(const item_state& it);

    std::shared_ptr<round_votes> votes_;
    std::size_t pool_size_;
    std::vector<arrival> arrivals_;
    kept_ballots newest_;  // decrypted, by voter

    // A falling bar would identify a change among first ballots, so each kind has its own pool.
    std::vector<held_ballot> first_;
    std::vector<held_ballot> changes_;

    std::set<std::string> shown_piles_;
    std::map<std::string, std::uint32_t, std::less<>> shown_hands_;
    std::uint64_t held_ = 0;
};

}  // namespace sawt::room
