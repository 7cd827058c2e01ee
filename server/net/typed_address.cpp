#include "server/net/typed_address.hpp"

#include "server/net/static_site.hpp"
#include "server/record/utf8.hpp"

#include <algorithm>
#include <array>

namespace sawt::net {

namespace {

constexpr std::size_t digits_max = 12;  // chosen: who typed more was not typing a code
constexpr std::array<std::string_view, 4> pages{"stage", "desk", "records", "check"};

// Takes the next code point off a text; where it is no UTF-8, some letter that nobody typed.
char32_t take_point(std::string_view& text) {
    const utf8_character next = first_character(text);
    text.remove_prefix(std::max<std::size_t>(next.bytes, 1));
    return next.bytes > 0 ? next.value : U'\uFFFD';
}

// The value of a digit in the numerals that keyboards of the hall may write.
std::optional<char> digit_of(char32_t point) {
    constexpr std::u32string_view zeros =
        U"0\u0660\u06F0\u07C0\u0966\u09E6\u0A66\u0AE6\u0B66\u0BE6\u0C66\u0CE6\u0D66"
        U"\u0DE6\u0E50\u0ED0\u0F20\u1040\u17E0\u1810\u1C50\uFF10\U00011136\U0001E950";
    for (const char32_t zero : zeros)
        if (point >= zero && point < zero + 10) return static_cast<char>('0' + (point - zero));
    return std::nullopt;
}

// Spaces, strokes, quotes, brackets, marks of direction: what stands between digits, or after them in a sentence.
bool is_mark(char32_t point) {
    if (point < 0x80) return (point | 0x20) < U'a' || (point | 0x20) > U'z';
    return (point >= 0x80 && point <= 0xbf) || (point >= 0x2000 && point <= 0x206f) ||
        (point >= 0x3000 && point <= 0x3020) || point == U'\u060C' || point == U'\u061B' || point == U'\u061C' ||
        point == U'\u061F' || point == U'\u066B' || point == U'\u066C' || point == U'\u06D4' || point == U'\uFEFF' ||
        point == U'\uFF0E';
}

struct typed {
    std::string word;  // what stands before the digits, in small letters; a dot for each that is not of a page's name
    std::string digits;
};

// A letter after the digits begins the rest of somebody's sentence.
typed read_typed(std::string_view path) {
    typed is;
    while (!path.empty()) {
        const char32_t point = take_point(path);
        if (const auto digit = digit_of(point)) {
            is.digits += *digit;
        } else if (!is_mark(point)) {
            if (!is.digits.empty()) break;
            is.word += point < 0x80 ? static_cast<char>(point | 0x20) : '.';  // keyboards begin with a capital
        }
    }
    return is;
}

}  // namespace

std::optional<std::string> meant_address(std::string_view path) {
    const typed is = read_typed(path);
    const bool names_page = std::find(pages.begin(), pages.end(), is.word) != pages.end();
    std::string meant = "/";
    if (is.digits.size() == 6 && is.word != "check")
        meant.append(names_page ? is.word + "/" : "").append(is.digits);
    else if (is.word == "desk" || is.word == "check")
        meant.append(is.word);
    else if (!is.word.empty())
        return std::nullopt;
    else if (!is.digits.empty())
        meant.append("#").append(is.digits.substr(0, digits_max));
    return meant == path ? std::nullopt : std::optional(std::move(meant));
}

std::string with_latin_digits(std::string_view text) {
    std::string latin;
    while (!text.empty()) {
        const std::string_view before = text;
        if (const auto digit = digit_of(take_point(text)))
            latin += *digit;
        else
            latin += before.substr(0, before.size() - text.size());
    }
    return latin;
}

bool serve_lost(const request& asked, response& answer) {
    if (asked.method != "GET" && asked.method != "HEAD") return false;
    if (asked.path.starts_with("/api/") || asked.path.starts_with("/ws/")) return false;
    auto meant = meant_address(asked.path);
    if (meant && (asked.accepts_html || meant->find('#') == std::string::npos)) {
        if (!asked.query.empty()) meant->insert(std::min(meant->find('#'), meant->size()), "?" + asked.query);
        answer = {};
        answer.status = 302;
        answer.type.clear();
        answer.headers.emplace_back("Location", *std::move(meant));
        return true;
    }
    if (!asked.accepts_html) return false;
    // The stage's page says what its address lacks; the phone's asks for the code.
    request fresh = asked;
    fresh.if_none_match.clear();
    answer = answer_page(read_typed(asked.path).word == "stage" ? "stage" : "phone", fresh);
    answer.status = 404;
    return true;
}

}  // namespace sawt::net
