// Clocks that <chrono> does not have. Any thread.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

namespace sawt::platform {

// A monotonic clock that keeps running while the machine sleeps.
std::int64_t uptime_ms();

// How late a timer may fire on an idle machine.
#ifdef _WIN32
constexpr std::chrono::milliseconds timer_resolution{16};
#else
constexpr std::chrono::milliseconds timer_resolution{0};
#endif

// As this machine's clock tells the time: seconds to add to UTC then.
std::int64_t local_offset(std::int64_t utc_seconds);

// The processor time that one thread has used. Other threads may read it; nothing once the thread has ended.
enum class thread_clock : std::intptr_t {};
std::optional<thread_clock> this_thread_clock() noexcept;
std::optional<std::chrono::nanoseconds> time_used(thread_clock clock);

}  // namespace sawt::platform
