// Makes the rooms of one thread take turns at counting their live results. When hundreds of workshops vote at once,
// each then counts several ballots together, and the thread stays free for receipts. Pure.
#pragma once

#include <algorithm>
#include <chrono>

namespace sawt::hall {

class count_schedule {
public:
    using clock = std::chrono::steady_clock;

    // A room's heartbeats and countdowns wait for its count too.
    static constexpr std::chrono::milliseconds wait_max{400};

    // Returns the earliest time for a count that is expected to take `cost`. That is `now` on a quiet thread.
    clock::time_point reserve(clock::time_point now, clock::duration cost) {
        const auto start = std::clamp<clock::time_point>(next_free_, now, now + wait_max);
        next_free_ = start + std::min<clock::duration>(cost * slot_per_cost, slot_max);
        return start;
    }

private:
    static constexpr int slot_per_cost = 10;                  // counting gets a tenth of the thread
    static constexpr std::chrono::milliseconds slot_max{10};  // a slow count moves to another thread next time

    clock::time_point next_free_{};
};

}  // namespace sawt::hall
