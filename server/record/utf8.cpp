#include "utf8.hpp"

#include <utf8proc.h>

#include <algorithm>
#include <cstdint>

namespace sawt {

utf8_character first_character(std::string_view text) {
    utf8proc_int32_t value = 0;
    const auto bytes = utf8proc_iterate(
        reinterpret_cast<const utf8proc_uint8_t*>(text.data()), static_cast<utf8proc_ssize_t>(text.size()), &value);
    if (bytes <= 0) return {};
    return {static_cast<char32_t>(value), static_cast<std::size_t>(bytes)};
}

bool is_utf8(std::string_view text) {
    while (!text.empty()) {
        const bool is_ascii = static_cast<std::uint8_t>(text.front()) < 0x80;  // most of a ballot, and needs no call
        const std::size_t bytes = is_ascii ? 1 : first_character(text).bytes;
        if (bytes == 0) return false;
        text.remove_prefix(bytes);
    }
    return true;
}

// The order of UTF-8 bytes is the order of code points. UTF-16 differs from it in one place: characters beyond U+FFFF
// (lead bytes F0 and up) are written with surrogates, D800-DFFF, and so come before U+E000-U+FFFF (lead bytes EE and
// EF).
bool utf16_less(std::string_view left, std::string_view right) {
    const auto [l, r] = std::mismatch(left.begin(), left.end(), right.begin(), right.end());
    if (r == right.end()) return false;
    if (l == left.end()) return true;
    const auto a = static_cast<std::uint8_t>(*l);
    const auto b = static_cast<std::uint8_t>(*r);
    if (a >= 0xEE && b >= 0xEE && (a >= 0xF0) != (b >= 0xF0)) return a >= 0xF0;
    return a < b;
}

}  // namespace sawt
