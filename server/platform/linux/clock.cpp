#include "server/platform/clock.hpp"

#include <pthread.h>

#include <ctime>

namespace sawt::platform {

std::int64_t uptime_ms() {
    timespec now{};
    ::clock_gettime(CLOCK_BOOTTIME, &now);
    return std::int64_t{now.tv_sec} * 1000 + now.tv_nsec / 1'000'000;
}

std::optional<thread_clock> this_thread_clock() noexcept {
    clockid_t clock{};
    if (::pthread_getcpuclockid(::pthread_self(), &clock) != 0) return std::nullopt;
    return thread_clock{clock};
}

std::optional<std::chrono::nanoseconds> time_used(thread_clock clock) {
    timespec used{};
    if (::clock_gettime(static_cast<clockid_t>(clock), &used) != 0) return std::nullopt;
    return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
}

}  // namespace sawt::platform
