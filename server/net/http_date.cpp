#include "server/net/http_date.hpp"

#include <array>
#include <cstdio>

namespace sawt::net {

// Not strftime, whose names depend on the locale.
std::string http_date(std::chrono::sys_seconds time) {
    static constexpr std::array weekdays{"Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"};
    static constexpr std::array months{
        "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    const auto midnight = std::chrono::floor<std::chrono::days>(time);
    const std::chrono::year_month_day date(midnight);
    const auto second = static_cast<int>((time - midnight).count());
    std::array<char, 64> text{};
    std::snprintf(text.data(), text.size(), "%s, %02u %s %04d %02d:%02d:%02d GMT",
        weekdays[std::chrono::weekday(midnight).c_encoding()], static_cast<unsigned>(date.day()),
        months[static_cast<unsigned>(date.month()) - 1], static_cast<int>(date.year()), second / 3600, second / 60 % 60,
        second % 60);
    return text.data();
}

std::string_view current_http_date() {
    thread_local std::chrono::sys_seconds formatted = std::chrono::sys_seconds::min();
    thread_local std::string text;
    const auto now = std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now());
    if (now != formatted) {
        text = http_date(now);
        formatted = now;
    }
    return text;
}

}  // namespace sawt::net
