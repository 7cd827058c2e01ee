#include <sawt/text_input.hpp>

#include "server/record/utf8.hpp"

#include <algorithm>
#include <cstdint>

namespace sawt {

namespace {

constexpr std::string_view utf8_byte_order_mark = "\xEF\xBB\xBF";

// The soft hyphen, zero-width characters, and direction marks, embeddings and isolates.
bool is_invisible_character(char32_t c) {
    return c == 0xAD || c == 0x61C || (c >= 0x200B && c <= 0x200F) || (c >= 0x202A && c <= 0x202E) || c == 0x2060 ||
        (c >= 0x2066 && c <= 0x2069) || c == 0xFEFF;
}

bool is_unicode_space(char32_t c) {
    return c == ' ' || (c >= '\t' && c <= '\r') || c == 0xA0 || c == 0x1680 || (c >= 0x2000 && c <= 0x200A) ||
        c == 0x2028 || c == 0x2029 || c == 0x202F || c == 0x205F || c == 0x3000;
}

void normalize_line_ends(std::string& text) {
    std::size_t kept = text.find('\r');
    if (kept == std::string::npos) return;
    for (std::size_t at = kept; at < text.size(); ++at) {
        const bool is_return = text[at] == '\r';
        if (is_return && at + 1 < text.size() && text[at + 1] == '\n') continue;
        text[kept++] = is_return ? '\n' : text[at];
    }
    text.resize(kept);
}

// The length of the part before the first invalid or zero byte.
std::size_t valid_text_length(std::string_view text) {
    text = text.substr(0, text.find('\0'));
    if (is_utf8(text)) return text.size();
    std::size_t at = 0;
    while (const std::size_t bytes = first_character(text.substr(at)).bytes) at += bytes;
    return at;
}

}  // namespace

std::string position_in(std::string_view text, std::size_t offset) {
    const std::string_view before = text.substr(0, offset);
    const std::string_view line = before.substr(before.rfind('\n') + 1);  // npos + 1 is 0
    const auto starts_character = [](char byte) { return (static_cast<std::uint8_t>(byte) & 0xC0U) != 0x80; };
    return "line " + std::to_string(std::count(before.begin(), before.end(), '\n') + 1) + ", column " +
        std::to_string(std::count_if(line.begin(), line.end(), starts_character) + 1);
}

std::variant<std::string, text_problem> decode_text(std::string bytes) {
    if (bytes.starts_with(utf8_byte_order_mark)) bytes.erase(0, utf8_byte_order_mark.size());
    normalize_line_ends(bytes);
    const std::size_t valid = valid_text_length(bytes);
    if (valid == bytes.size()) return bytes;
    return text_problem{"is not UTF-8 text (" + position_in(bytes, valid) + "); save it as UTF-8"};
}

std::string clean_pasted(std::string_view text) {
    std::string cleaned;
    std::size_t trimmed_size = 0;
    while (!text.empty()) {
        const utf8_character next = first_character(text);
        const std::size_t bytes = std::max<std::size_t>(next.bytes, 1);
        const bool is_space = is_unicode_space(next.value);
        if (!is_invisible_character(next.value) && !(is_space && cleaned.empty())) {
            cleaned.append(text.substr(0, bytes));
            if (!is_space) trimmed_size = cleaned.size();
        }
        text.remove_prefix(bytes);
    }
    cleaned.resize(trimmed_size);
    return cleaned;
}

}  // namespace sawt
