// What all threads of phones go through together, one step after the other. The main thread names the step; each thread
// says once when its phones are through with it, and goes on reading until the next is named.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>

namespace sawt::load {

enum class step {
    connect,  // connections and upgrades, and nothing else
    greet,    // the first words, until the server has welcomed each phone
    ready,    // some stop reading; from here on everything is counted
    measure,  // what was asked for, until the main thread ends it
    settle,   // nothing new; until each ballot has its answer, so that the newest tally is known to all threads
    finish,   // until that has arrived
    cut,      // all vote and lose their connection at once; until all are back and have their receipts
    leave,
};

class course {
public:
    step now() const { return now_.load(std::memory_order_acquire); }
    void through() { through_.fetch_add(1, std::memory_order_release); }

    void begin(step next) {
        through_.store(0, std::memory_order_relaxed);
        now_.store(next, std::memory_order_release);
    }
    int threads_through() const { return through_.load(std::memory_order_acquire); }

    // The newest tally that must reach every phone before the measurement is complete.
    void must_reach(std::int64_t stamp) {
        std::int64_t known = newest_.load(std::memory_order_relaxed);
        while (known < stamp && !newest_.compare_exchange_weak(known, stamp)) {
        }
    }
    std::int64_t newest() const { return newest_.load(); }

private:
    std::atomic<step> now_{step::connect};
    std::atomic<int> through_{0};
    std::atomic<std::int64_t> newest_{0};
};

inline std::int64_t now_us() {
    return std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::steady_clock::now().time_since_epoch())
        .count();
}

}  // namespace sawt::load
