#include "server/platform/clock.hpp"

#include "server/platform/windows/system.hpp"

namespace sawt::platform {

namespace {

constexpr std::int64_t ticks_per_s = 10'000'000;  // of a FILETIME
constexpr std::int64_t from_1601_to_1970_s = 11'644'473'600;

std::int64_t ticks_of(FILETIME time) { return std::int64_t{time.dwHighDateTime} << 32 | time.dwLowDateTime; }

}  // namespace

std::int64_t uptime_ms() {
    LARGE_INTEGER count{};
    LARGE_INTEGER per_s{};
    ::QueryPerformanceCounter(&count);
    ::QueryPerformanceFrequency(&per_s);
    return count.QuadPart / per_s.QuadPart * 1000 + count.QuadPart % per_s.QuadPart * 1000 / per_s.QuadPart;
}

// The C runtime would apply this year's daylight saving rules to every year.
std::int64_t local_offset(std::int64_t utc_seconds) {
    constexpr std::int64_t year_10000_s = 253'402'300'800;
    if (utc_seconds < -from_1601_to_1970_s || utc_seconds >= year_10000_s) return 0;
    const std::int64_t ticks = (utc_seconds + from_1601_to_1970_s) * ticks_per_s;
    FILETIME time{static_cast<DWORD>(ticks), static_cast<DWORD>(ticks >> 32)};
    SYSTEMTIME utc{};
    SYSTEMTIME local{};
    TIME_ZONE_INFORMATION rules{};
    if (!::FileTimeToSystemTime(&time, &utc)) return 0;
    const bool has_rules = ::GetTimeZoneInformationForYear(utc.wYear, nullptr, &rules);
    if (!::SystemTimeToTzSpecificLocalTime(has_rules ? &rules : nullptr, &utc, &local) ||
        !::SystemTimeToFileTime(&local, &time))
        return 0;
    return (ticks_of(time) - ticks) / ticks_per_s;
}

// The handle stays open until the process ends.
std::optional<thread_clock> this_thread_clock() noexcept {
    const HANDLE thread = ::OpenThread(THREAD_QUERY_LIMITED_INFORMATION | SYNCHRONIZE, FALSE, ::GetCurrentThreadId());
    if (thread == nullptr) return std::nullopt;
    return thread_clock{reinterpret_cast<std::intptr_t>(thread)};
}

std::optional<std::chrono::nanoseconds> time_used(thread_clock clock) {
    const auto thread = reinterpret_cast<HANDLE>(clock);
    FILETIME started{}, ended{}, kernel{}, user{};
    if (::WaitForSingleObject(thread, 0) != WAIT_TIMEOUT || !::GetThreadTimes(thread, &started, &ended, &kernel, &user))
        return std::nullopt;
    return std::chrono::nanoseconds(100 * (ticks_of(kernel) + ticks_of(user)));
}

}  // namespace sawt::platform
