// Request targets, queries and form fields, read with Boost.URL. Browsers and old phones send characters that RFC 3986
// forbids (`|`, `[`, raw UTF-8); these are accepted as if they had been escaped. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sawt::net {

struct target_parts {
    std::string path;       // percent-decoded
    std::string query;      // raw
    std::string authority;  // of an absolute address ("GET http://host/path"), else empty
};

// Nothing when the target is neither a path nor an http(s) address, or its path has a broken escape or a control
// character.
std::optional<target_parts> parse_target(std::string_view target);

// The decoded names and values of "a=1&b=x+y", in order. A name without `=` has an empty value; a stray `%` stays as it
// is.
std::vector<std::pair<std::string, std::string>> parse_fields(std::string_view encoded, char separator = '&');

// The first value with this name.
std::optional<std::string> query_value(std::string_view query, std::string_view name);

// Escapes everything but letters, digits and `-._~`.
std::string percent_encode(std::string_view text);

}  // namespace sawt::net
