// The value of the Date header (RFC 9110, 5.6.7).
#pragma once

#include <chrono>
#include <string>
#include <string_view>

namespace sawt::net {

// "Sun, 06 Nov 1994 08:49:37 GMT"
std::string http_date(std::chrono::sys_seconds time);

// The current time, formatted at most once a second on each thread. Valid until the thread's next call.
std::string_view current_http_date();

}  // namespace sawt::net
