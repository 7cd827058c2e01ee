#include "server/net/http_date.hpp"

#include <fmt/chrono.h>

namespace sawt::net {

std::string http_date(std::chrono::sys_seconds time) {
    return fmt::format("{:%a, %d %b %Y %T} GMT", fmt::gmtime(std::chrono::system_clock::to_time_t(time)));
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
