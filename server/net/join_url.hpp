// The base URL that phones are sent to, such as "http://192.168.1.20:8080". Pure: no name is looked up.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace sawt::net {

// Whether the URL leads each device to itself: localhost, *.localhost, 127.0.0.0/8, ::1, 0.0.0.0 or ::.
bool is_local_url(std::string_view url);

// Reads an address that a person typed or pasted. Without a scheme, it takes the scheme and any missing port from
// `base`. An IP address with the scheme of `base` takes a missing port too. A path is dropped. Returns nothing if the
// text is not an HTTP or HTTPS address.
std::optional<std::string> read_join_url(std::string_view typed, std::string_view base);

}  // namespace sawt::net
