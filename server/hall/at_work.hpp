// Which workshop each thread works on. What can be caught ends that workshop's room alone (room_host); of what cannot,
// a segmentation fault or work without an end, the program at least knows whose it was (cli/fault_watch). Marking is a
// handful of stores a turn, which is many ballots when many come. Any thread.
#pragma once

#include <array>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>

namespace sawt::hall {

// A workshop's code as the bytes it is written with, and 0 for none: all that a signal handler can bear.
using work_mark = std::uint64_t;

// While there is one, its thread works on that workshop ("": on none in particular).
class at_work {
public:
    // A core that is busy for so long has lost its phones; what is counted or made beside them may take its time.
    static constexpr std::chrono::seconds on_a_core{20}, aside{1800};

    explicit at_work(std::string_view workshop, std::chrono::seconds patience = on_a_core) noexcept;
    ~at_work();
    at_work(const at_work&) = delete;
    at_work& operator=(const at_work&) = delete;

    // Of the calling thread. A signal handler may ask.
    static work_mark now() noexcept;

private:
    work_mark before_;
};

// Finds work that does not end, by the processor time of its thread: a laptop that slept or was busy with other things
// has used none.
class work_watch {
public:
    static constexpr std::size_t threads_max = 320;  // 256 cores and those beside them; more are not watched

    // To be asked about once a second, by one thread.
    std::optional<work_mark> endless();

private:
    struct seen {
        std::uint64_t turn = 0;
        std::chrono::nanoseconds began{0};
    };
    std::array<seen, threads_max> seen_{};
};

}  // namespace sawt::hall
