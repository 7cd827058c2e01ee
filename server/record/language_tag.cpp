#include "language_tag.hpp"

#include <sawt/locales.hpp>

#include <algorithm>
#include <vector>

namespace sawt {

namespace {

constexpr std::string_view tag_letters = "abcdefghijklmnopqrstuvwxyz", tag_digits = "0123456789";

bool consists_of(std::string_view subtag, std::string_view characters, std::size_t size) {
    return subtag.size() == size && subtag.find_first_not_of(characters) == std::string_view::npos;
}

char to_capital(char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c; }

// In lower case. Empty unless each has one to eight letters and digits.
std::vector<std::string> subtags_of(std::string_view text) {
    std::vector<std::string> all(1);
    for (const char c : text) {
        const char small = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
        if (c == '-' || c == '_')
            all.emplace_back();
        else if ((small >= 'a' && small <= 'z') || (c >= '0' && c <= '9'))
            all.back() += small;
        else
            return {};
    }
    const auto has_wrong_size = [](const std::string& subtag) { return subtag.empty() || subtag.size() > 8; };
    return std::any_of(all.begin(), all.end(), has_wrong_size) ? std::vector<std::string>() : all;
}

// Variants, then extensions, then private use.
bool is_valid_tag_ending(std::span<const std::string> rest) {
    const auto is_variant = [](const std::string& subtag) {
        return subtag.size() >= 5 || (subtag.size() == 4 && tag_digits.find(subtag[0]) != std::string_view::npos);
    };
    while (!rest.empty() && is_variant(rest.front())) rest = rest.subspan(1);
    if (!rest.empty() && rest.front().size() != 1) return false;
    for (std::size_t i = 0; i < rest.size(); ++i) {
        if (rest[i] == "x") return i + 1 < rest.size();
        if (rest[i].size() == 1 && (i + 1 == rest.size() || rest[i + 1].size() == 1)) return false;
    }
    return true;
}

}  // namespace

std::optional<language_tag> parse_language_tag(std::string_view text) {
    if (text.size() > language_tag_bytes_max) return std::nullopt;
    std::vector<std::string> subtags = subtags_of(text);
    std::size_t at = 0;
    const auto is_next = [&](std::string_view characters, std::size_t size) {
        return at < subtags.size() && consists_of(subtags[at], characters, size);
    };
    if (!is_next(tag_letters, 2) && !is_next(tag_letters, 3)) return std::nullopt;
    language_tag tag;
    tag.code = subtags[at++];
    if (is_next(tag_letters, 3)) tag.code = subtags[at++];  // "zh-yue" means "yue"
    if (is_next(tag_letters, 4)) {
        subtags[at][0] = to_capital(subtags[at][0]);
        tag.script = subtags[at++];
    }
    if (is_next(tag_letters, 2) || is_next(tag_digits, 3)) {
        for (char& c : subtags[at]) c = to_capital(c);
        tag.region = subtags[at++];
    }
    if (!is_valid_tag_ending(std::span(subtags).subspan(at))) return std::nullopt;
    for (const std::string& subtag : subtags) tag.whole.append(tag.whole.empty() ? "" : "-").append(subtag);
    return tag;
}

std::optional<std::string> canonical_tag(std::string_view text) {
    auto tag = parse_language_tag(text);
    return tag ? std::optional(std::move(tag->whole)) : std::nullopt;
}

}  // namespace sawt
