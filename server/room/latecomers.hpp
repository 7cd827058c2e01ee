// The ballots of a round that are of people who came after the hall had gathered for it. Anybody can invent voters, put
// four of them around each real ballot, and subtract them from the step that they have filled. But latecomers are also
// real, and may be most of the room. So a step that needs their ballots is not refused: it waits, and has all that the
// hall casts meanwhile. Pure.
#pragma once

#include <sawt/workshop.hpp>

#include <algorithm>
#include <limits>

namespace sawt::room {

class latecomers {
public:
    static constexpr std::int64_t step_ms = 10'000;  // chosen: such a step comes no sooner after the one before

    // The first ballot of somebody who joined at the entry `came`.
    void note(const workshop& of, const vote_round& round, entry_number came, std::uint64_t batch) {
        if (gathered_at_ == 0) gathered_at_ = gathered_at(of, round, batch);
        if (came > gathered_at_) ++ballots_;
    }

    std::uint64_t ballots() const { return ballots_; }

private:
    // The hall are those who were there a minute before the opening; where they make no two steps, those at the
    // opening; and else whoever comes.
    static entry_number gathered_at(const workshop& of, const vote_round& round, std::uint64_t batch) {
        std::uint64_t early = 0, in_time = 0;
        entry_number last_early = 0;
        for (const auto& [pseudonym, one] : of.participants()) {
            if (one.came < round.opened) ++in_time;
            if (utc_seconds{one.chose_minute} * 60 >= round.opened_at - 60) continue;
            ++early;
            last_early = std::max(last_early, one.came);
        }
        const std::uint64_t hall = 2 * batch;
        return early >= hall ? last_early : in_time >= hall ? round.opened : std::numeric_limits<entry_number>::max();
    }

    entry_number gathered_at_ = 0;
    std::uint64_t ballots_ = 0;
};

}  // namespace sawt::room
