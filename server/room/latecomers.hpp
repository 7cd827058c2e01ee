// Who votes in a round without having been there at its opening. Anybody can invent voters, put four of them around
// each real ballot, and subtract them from the step that they have filled. So while the hall votes, latecomers are in
// every number but fill no step. Pure: time comes in.
#pragma once

#include <sawt/workshop.hpp>

#include <algorithm>
#include <optional>

namespace sawt::room {

class latecomers {
public:
    static constexpr std::int64_t quiet_ms = 60'000;  // without a ballot of the hall: it has voted

    // A counted ballot of somebody who joined at the entry `came`; 0 for who is no latecomer in any case.
    void note(const workshop& of, const vote_round& round, entry_number came, bool is_first, std::int64_t now_ms) {
        const bool is_late = came > round.opened && had_hall(of, round);
        if (is_late && is_first) ++now_.late;
        if (!is_late) hall_until_ms_ = now_ms + quiet_ms;
        now_.hall_votes = now_ms < hall_until_ms_;
    }

    // As of the last ballot.
    struct state {
        std::uint64_t late = 0;  // ballots
        bool hall_votes = false;

        // So many of the ballots since then fill no step.
        std::uint64_t idle_since(const state& then) const { return hall_votes ? late - then.late : 0; }
    };
    state now() const { return now_; }

private:
    // Fewer than two steps would never move the wall by themselves: then the hall is those who come.
    bool had_hall(const workshop& of, const vote_round& round) {
        if (!had_hall_) {
            const auto there = std::ranges::count_if(
                of.participants(), [&](const auto& one) { return one.second.came < round.opened; });
            had_hall_ = static_cast<std::uint64_t>(there) >= 2 * of.plan().rules.group_limit;
        }
        return *had_hall_;
    }

    std::optional<bool> had_hall_;
    std::int64_t hall_until_ms_ = 0;
    state now_;
};

}  // namespace sawt::room
