#include "server/formats/reading.hpp"

#include <sawt/text_input.hpp>

#include <algorithm>
#include <charconv>

namespace sawt::formats {

namespace {

bool is_continuation_byte(char byte) { return (static_cast<std::uint8_t>(byte) & 0xC0U) == 0x80U; }

bool is_blank_character(std::string_view character) {
    if (character.size() > 1) return clean_pasted(character).empty();
    return character == " " || character == "\t" || character == "\x1a";  // DOS ends files with the last
}

}  // namespace

void fail_at(std::size_t line, const std::string& cause) {
    throw file_problem{"line " + std::to_string(line) + ": " + cause};
}

std::string excerpt(std::string_view text) {
    std::size_t size = std::min<std::size_t>(text.size(), 60);
    while (size > 0 && size < text.size() && is_continuation_byte(text[size])) --size;
    return "\"" + std::string(text.substr(0, size)) + (size < text.size() ? "…\"" : "\"");
}

std::string_view trimmed(std::string_view text) {
    while (!text.empty()) {
        std::size_t size = 1;
        while (size < text.size() && is_continuation_byte(text[size])) ++size;
        if (!is_blank_character(text.substr(0, size))) break;
        text.remove_prefix(size);
    }
    while (!text.empty()) {
        std::size_t begin = text.size() - 1;
        while (begin > 0 && is_continuation_byte(text[begin])) --begin;
        if (!is_blank_character(text.substr(begin))) break;
        text = text.substr(0, begin);
    }
    return text;
}

std::string lower_case(std::string_view text) {
    std::string lower(text);
    for (char& c : lower)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    return lower;
}

bool is_digits(std::string_view text) {
    return !text.empty() && std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

std::string_view take_until(std::string_view& text, std::string_view separators) {
    const std::string_view taken = text.substr(0, text.find_first_of(separators));
    text.remove_prefix(std::min(text.size(), taken.size() + 1));
    return trimmed(taken);
}

std::int64_t read_integer(
    std::string_view text, std::int64_t least, std::int64_t most, std::string_view what, std::size_t line) {
    std::string_view digits = text;
    // Programs that hold every number as a float write 3 as "3.0".
    if (digits.ends_with(".0")) digits.remove_suffix(2);
    std::int64_t number = 0;
    const auto [end, failed] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
    if (failed != std::errc{} || end != digits.data() + digits.size() || number < least || number > most)
        fail_at(line,
            std::string(what) + " must be a whole number from " + std::to_string(least) + " to " +
                std::to_string(most) + ", not " + excerpt(text));
    return number;
}

std::uint64_t read_count(std::string_view text, std::string_view what, std::size_t line) {
    return static_cast<std::uint64_t>(read_integer(text, 0, ballots_max, what, line));
}

std::int64_t read_points(std::string_view text, std::size_t line) {
    return read_integer(text, -points_max, points_max, "a rating or number of points", line);
}

rational read_decimal(std::string_view text, std::string_view what, std::size_t line) {
    constexpr std::size_t characters_max = 40;
    std::string digits(text);
    if (const auto comma = digits.find(','); comma != std::string::npos && digits.size() - comma != 4)
        digits[comma] = '.';
    const auto number =
        digits.size() > characters_max || digits.find('/') != std::string::npos ? std::nullopt : parse_rational(digits);
    if (!number || *number < 0)
        fail_at(line,
            std::string(what) + " must be a number such as 1200 or 2.5, without thousands separators and of at most " +
                std::to_string(characters_max) + " characters, not " + excerpt(text));
    return *number;
}

void add_preference(ballot_line& ballot, const preference& next) {
    if (ballot.preferences.size() == candidates_max)
        fail_at(ballot.line, "a ballot may name at most " + std::to_string(candidates_max) + " candidates");
    ballot.preferences.push_back(next);
}

void rank_by_points(ballot_line& ballot) {
    auto& all = ballot.preferences;
    std::ranges::stable_sort(all, std::greater<>(), &preference::points);
    for (std::size_t i = 0; i < all.size(); ++i)
        all[i].tier = i == 0 ? 0 : all[i - 1].tier + (all[i].points == all[i - 1].points ? 0 : 1);
}

void check_total(election& into, std::string_view name, std::optional<std::uint64_t> declared, std::uint64_t found) {
    if (!declared || *declared == found) return;
    into.notes.push_back(std::string(name) + " is " + std::to_string(*declared) + ", but the file has " +
        std::to_string(found) + "; it may be incomplete or edited");
}

std::optional<std::string_view> line_reader::next() {
    while (!rest_.empty()) {
        ++number_;
        const std::string_view whole = rest_.substr(0, rest_.find('\n'));
        if (whole.size() > line_bytes_max)
            fail_at(number_, "a line may have at most " + std::to_string(line_bytes_max) + " bytes");
        rest_.remove_prefix(std::min(rest_.size(), whole.size() + 1));
        if (const std::string_view line = trimmed(whole); !line.empty()) return line;
    }
    return std::nullopt;
}

std::uint32_t candidate_index::add(std::string_view id, std::string_view name, std::size_t line) {
    constexpr std::size_t id_bytes_max = 200;  // results repeat the ids for every pair of candidates
    if (id.empty()) fail_at(line, "a candidate has no id");
    if (id.size() > id_bytes_max)
        fail_at(line, "the id " + excerpt(id) + " has more than " + std::to_string(id_bytes_max) + " bytes");
    if (into_.candidates.size() == candidates_max)
        fail_at(line, "a file may have at most " + std::to_string(candidates_max) + " candidates");
    const auto index = static_cast<std::uint32_t>(into_.candidates.size());
    if (!by_id_.emplace(id, index).second) fail_at(line, excerpt(id) + " is declared twice");
    into_.candidates.push_back({std::string(id), std::string(name)});
    return index;
}

std::optional<std::uint32_t> candidate_index::find(std::string_view id) const {
    const auto found = by_id_.find(id);
    return found == by_id_.end() ? std::nullopt : std::optional(found->second);
}

std::uint32_t candidate_index::at(std::string_view id, std::size_t line) const {
    const auto found = find(id);
    if (!found) fail_at(line, "the ballot names " + excerpt(id) + ", which the file does not declare");
    return *found;
}

}  // namespace sawt::formats
