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

// A Western or Arabic-Indic digit.
inline bool starts_with_digit(std::string_view text) {
    const std::string_view two_bytes = text.substr(0, 2);
    return (text.front() >= '0' && text.front() <= '9') || (two_bytes >= "\u0660" && two_bytes <= "\u0669");
}

// A longer text is cut, and ends in an ellipsis. It is not cut inside a number, because 500 would read as 50.
inline std::string shortened(std::string text, std::size_t length_max) {
    if (length_of(text) <= length_max) return text;
    std::size_t end = 0;
    for (std::size_t kept = 0; !starts_character(text[end]) || ++kept < length_max;) ++end;
    std::size_t number_start = end;
    for (std::size_t at = 0; at <= end; ++at) {
        if (!starts_character(text[at])) continue;
        if (!starts_with_digit(std::string_view(text).substr(at)))
            number_start = end;
        else if (number_start == end)
            number_start = at;
    }
    return text.substr(0, number_start > 0 ? number_start : end) + "…";
}

}  // namespace sawt::exporting
