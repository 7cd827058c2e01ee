// The writing direction of UTF-8 text. Pure.
#pragma once

#include "server/record/utf8.hpp"

#include <algorithm>
#include <optional>
#include <string_view>

namespace sawt::exporting {

// A byte that begins no character is taken alone.
inline std::string_view character_at(std::string_view text, std::size_t at) {
    return text.substr(at, std::max<std::size_t>(first_character(text.substr(at)).bytes, 1));
}

// Whether a letter is written from right to left; nothing for digits, spaces and signs.
inline std::optional<bool> letter_direction(std::string_view character) {
    const char32_t c = first_character(character).value;
    if ((c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= 0xC0 && c <= 0x57F)) return false;
    if ((c >= 0x900 && c <= 0x1FFF) || (c >= 0x3041 && c <= 0xD7FF)) return false;  // scripts of Asia and Africa
    if ((c >= 0x6F0 && c <= 0x6F9) || (c >= 0x66A && c <= 0x66C))
        return std::nullopt;  // Persian numbers run as Western
    const bool is_presentation_form = (c >= 0xFB1D && c <= 0xFDFF) || (c >= 0xFE70 && c <= 0xFEFC);
    if ((c >= 0x580 && c <= 0x7FF) || is_presentation_form) return true;
    return std::nullopt;
}

inline bool begins_right_to_left(std::string_view text) {
    for (std::size_t at = 0; at < text.size(); at += character_at(text, at).size())
        if (const auto direction = letter_direction(character_at(text, at))) return *direction;
    return false;
}

// Whether the first letter, most letters or most words run from right to left, as in web/shared/text_direction.js.
// Text without letters, such as a number, runs from left to right.
inline bool runs_right_to_left(std::string_view text) {
    int letters_lead = 0;
    int words_lead = 0;
    bool is_in_word = false;
    for (std::size_t at = 0; at < text.size(); at += character_at(text, at).size()) {
        const char32_t code = first_character(text.substr(at)).value;
        const bool is_arabic_digit = code >= 0x660 && code <= 0x669;
        const auto direction = is_arabic_digit ? std::nullopt : letter_direction(character_at(text, at));
        if (direction) letters_lead += *direction ? 1 : -1;
        if (direction && !is_in_word) words_lead += *direction ? 1 : -1;
        is_in_word = direction.has_value();
    }
    return begins_right_to_left(text) || letters_lead > 0 || words_lead > 0;
}

}  // namespace sawt::exporting
