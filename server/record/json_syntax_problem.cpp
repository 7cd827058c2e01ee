#include "server/record/json_syntax_problem.hpp"

#include "server/record/utf8.hpp"

#include <sawt/text_input.hpp>

#include <algorithm>
#include <array>
#include <optional>

namespace sawt {

namespace {

constexpr std::string_view json_spaces = " \t\r\n";

struct syntax_cause {
    std::size_t offset = 0;
    std::string text;
};

struct lookalike {
    std::string_view typed;
    std::string_view advice;
};

constexpr std::string_view straight_quote = "a straight quotation mark (\")";
constexpr std::array lookalikes = {lookalike{"”", straight_quote}, lookalike{"“", straight_quote},
    lookalike{"„", straight_quote}, lookalike{"»", straight_quote}, lookalike{"«", straight_quote},
    lookalike{"’", straight_quote}, lookalike{"‘", straight_quote}, lookalike{"'", straight_quote},
    lookalike{"،", "a Latin comma (,)"}, lookalike{"，", "a Latin comma (,)"}, lookalike{";", "a comma (,)"},
    lookalike{"؛", "a Latin comma (,)"}, lookalike{"：", "a colon (:)"}, lookalike{"=", "a colon (:)"},
    lookalike{"−", "a hyphen (-)"}, lookalike{"–", "a hyphen (-)"}};

syntax_cause replace_with(std::size_t offset, const lookalike& wrong) {
    return {offset, "write " + std::string(wrong.advice) + " instead of " + std::string(wrong.typed)};
}

// From the opening quotation mark to the closing one, or to `offset` if the string is still open there.
struct string_extent {
    std::size_t begin = std::string_view::npos;
    std::size_t end = 0;
};

string_extent last_string_before(std::string_view text, std::size_t offset) {
    string_extent last;
    bool in_string = false;
    for (std::size_t at = 0; at < offset; ++at) {
        if (in_string && text[at] == '\\') {
            ++at;
        } else if (text[at] == '"') {
            (in_string ? last.end : last.begin) = at;
            in_string = !in_string;
        }
    }
    if (in_string) last.end = offset;
    return last;
}

// A string that a curly quotation mark was meant to close runs on to the end of the line, or to the next straight one.
std::optional<syntax_cause> curly_closing_quote(std::string_view text, string_extent string, std::size_t offset) {
    if (string.begin == std::string_view::npos || string.end + 1 < offset) return std::nullopt;
    const std::string_view inside = text.substr(0, string.end);
    for (const lookalike& quote : lookalikes) {
        const std::size_t at = quote.advice == straight_quote ? inside.rfind(quote.typed) : std::string_view::npos;
        if (at == std::string_view::npos || at < string.begin) continue;
        const std::string_view after = inside.substr(at + quote.typed.size());
        const std::size_t next = after.find_first_not_of(json_spaces);
        if (next == std::string_view::npos || std::string_view(",:]}").find(after[next]) != std::string_view::npos)
            return replace_with(at, quote);
    }
    return std::nullopt;
}

syntax_cause string_cause(std::string_view text, std::size_t offset, std::string_view message, string_extent string) {
    if (message.find("ill-formed UTF-8") != std::string_view::npos)
        return {offset, "is not UTF-8 text; save it as UTF-8"};
    if (offset >= text.size() || text[offset] == '\n' || text[offset] == '\r')
        return {string.begin, "this text has no closing quotation mark on its line; write \\n for a line break"};
    if (message.find("control character") != std::string_view::npos)
        return {offset, "a text cannot contain a tab or another control character; write a space"};
    return {text.rfind('\\', offset), R"(this escape is not valid; write \\ for a backslash)"};
}

// Up to the next space or punctuation, and not more than a message can quote.
std::string quoted_word(std::string_view rest) {
    constexpr std::size_t bytes_max = 40;
    std::string_view word = rest.substr(0, std::min(rest.find_first_of(" \t\r\n,:[]{}\"", 1), bytes_max));
    while (!is_utf8(word)) word.remove_suffix(1);
    return word.empty() || static_cast<unsigned char>(word.front()) < ' ' ? "character" : std::string(word);
}

syntax_cause character_cause(std::string_view text, std::size_t offset) {
    const std::string_view rest = text.substr(offset);
    for (const lookalike& one : lookalikes)
        if (rest.starts_with(one.typed)) return replace_with(offset, one);
    if (rest.starts_with('/') || rest.starts_with('#')) return {offset, "JSON does not allow comments"};
    for (const std::string_view zero : {std::string_view("٠"), std::string_view("۰")})
        if (rest.size() >= 2 && rest[0] == zero[0] && rest[1] >= zero[1] && rest[1] <= zero[1] + 9)
            return {offset, "write numbers with the digits 0 to 9"};
    return {offset,
        "unexpected " + quoted_word(text.substr(offset)) +
            R"(; put text in quotation marks, and write \" for a quotation mark inside a text)"};
}

// A valid token in the wrong place.
syntax_cause token_cause(std::string_view text, std::size_t offset, std::string_view message, string_extent string) {
    const bool is_string = message.find("unexpected string literal") != std::string_view::npos;
    const std::size_t begin = is_string ? string.begin : offset;
    const std::size_t before = begin == 0 ? std::string_view::npos : text.find_last_not_of(json_spaces, begin - 1);
    const char token = text[offset];
    const bool closes = token == '}' || token == ']';
    if (before != std::string_view::npos && text[before] == ',' && (closes || token == ','))
        return {before, std::string("remove this comma before ") + token};
    if (message.ends_with("expected end of input")) return {begin, "unexpected text after the end of the JSON value"};
    if (message.ends_with("expected ':'")) return {begin, "a colon (:) is missing before this"};
    if (message.ends_with("expected string literal")) return {begin, "a name in quotation marks must come here"};
    if (!message.ends_with("expected '}'") && !message.ends_with("expected ']'")) return {begin, "a value is missing"};
    const std::string bracket(1, message[message.size() - 2]);
    return {begin, closes ? bracket + " is missing before this" : "a comma or " + bracket + " is missing before this"};
}

syntax_cause find_syntax_cause(std::string_view text, std::size_t offset, std::string_view message) {
    // The token that the parser quotes is the user's text, and must not be taken for a part of the message.
    const std::string_view kind = message.substr(0, std::min(message.find("; last read"), message.find(" parsing '")));
    const auto says = [&](std::string_view part) { return kind.find(part) != std::string_view::npos; };
    // The parser stops in the middle of a word that begins like true, false or null.
    if (says("invalid literal"))
        while (offset > 0 && text[offset - 1] >= 'a' && text[offset - 1] <= 'z') --offset;
    const string_extent string = last_string_before(text, offset);
    const bool is_bad_word = says("invalid literal") || says("invalid number") || says("invalid BOM");
    if (is_bad_word || says("invalid string"))
        if (auto quote = curly_closing_quote(text, string, offset)) return *std::move(quote);
    if (says("invalid string")) return string_cause(text, offset, kind, string);
    if (says("number overflow")) return {offset, "this number is too large"};
    if (offset >= text.size())
        return {offset, "the text ends too early; a closing bracket is missing, or the file is incomplete"};
    if (says("invalid number")) return {offset, "a digit from 0 to 9 is missing here"};
    return is_bad_word ? character_cause(text, offset) : token_cause(text, offset, kind, string);
}

}  // namespace

std::string json_syntax_problem(std::string_view text, std::size_t offset, std::string_view parser_message) {
    if (text.find_first_not_of(json_spaces) == std::string_view::npos) return "is empty";
    const syntax_cause cause = find_syntax_cause(text, std::min(offset, text.size()), parser_message);
    return position_in(text, cause.offset) + ": " + cause.text;
}

}  // namespace sawt
