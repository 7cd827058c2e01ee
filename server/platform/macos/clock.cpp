#include "server/platform/clock.hpp"

#include <mach/mach.h>
#include <pthread.h>

#include <ctime>

namespace sawt::platform {

// On macOS this clock keeps running during sleep.
std::int64_t uptime_ms() { return static_cast<std::int64_t>(::clock_gettime_nsec_np(CLOCK_MONOTONIC) / 1'000'000); }

std::optional<thread_clock> this_thread_clock() noexcept {
    return thread_clock{::pthread_mach_thread_np(::pthread_self())};
}

std::optional<std::chrono::nanoseconds> time_used(thread_clock clock) {
    thread_basic_info used{};
    mach_msg_type_number_t size = THREAD_BASIC_INFO_COUNT;
    if (::thread_info(static_cast<thread_inspect_t>(clock), THREAD_BASIC_INFO, reinterpret_cast<thread_info_t>(&used),
            &size) != KERN_SUCCESS)
        return std::nullopt;
    return std::chrono::seconds(used.user_time.seconds + used.system_time.seconds) +
        std::chrono::microseconds(used.user_time.microseconds + used.system_time.microseconds);
}

}  // namespace sawt::platform
