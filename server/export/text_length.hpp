// The length of UTF-8 text in characters, for estimating how much room it needs. Pure.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace sawt::exporting {

inline bool starts_character(char byte) { return (static_cast<unsigned char>(byte) & 0xC0) != 0x80; }

inline std::size_t length_of(std::string_view text) { return std::ranges::count_if(text, starts_character); }

// In Latin letters: a Chinese, Japanese or Korean character is as wide as two. Their UTF-8 begins with these bytes.
inline std::size_t width_of(std::string_view text) {
    const auto is_wide = [](unsigned char byte) { return byte >= 0xE3 && byte <= 0xED; };
    return length_of(text) + static_cast<std::size_t>(std::ranges::count_if(text, is_wide));
}

// A longer text is cut, and ends in an ellipsis.
inline std::string shortened(std::string text, std::size_t length_max) {
    if (length_of(text) <= length_max) return text;
    std::size_t end = 0;
    for (std::size_t kept = 0; !starts_character(text[end]) || ++kept < length_max;) ++end;
    return text.substr(0, end) + "…";
}

}  // namespace sawt::exporting
