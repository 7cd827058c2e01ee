// What the readers of ballot files share. Everything here throws a file_problem that names the line.
#pragma once

#include "server/formats/election.hpp"

#include <map>
#include <string_view>

namespace sawt::formats {

[[noreturn]] void fail_at(std::size_t line, const std::string& cause);

// The beginning of a text from the file, in quotation marks.
std::string excerpt(std::string_view text);

// Without surrounding spaces, including the unusual and invisible ones.
std::string_view trimmed(std::string_view text);

std::string lower_case(std::string_view text);
bool is_digits(std::string_view text);

// Removes and returns the text before the next separator, or all of it. The result is trimmed.
std::string_view take_until(std::string_view& text, std::string_view separators);

// `what` names the value in the problem, as in "the number of seats".
std::int64_t read_integer(
    std::string_view text, std::int64_t least, std::int64_t most, std::string_view what, std::size_t line);
std::uint64_t read_count(std::string_view text, std::string_view what, std::size_t line);  // 0 to ballots_max
std::int64_t read_points(std::string_view text, std::size_t line);

// An amount of 0 or more. A decimal comma is accepted unless it could be a thousands separator.
rational read_decimal(std::string_view text, std::string_view what, std::size_t line);

void add_preference(ballot_line& ballot, const preference& next);

// For ballots that give points without an order.
void rank_by_points(ballot_line& ballot);

// Notes a difference between a total that the file declares and the one that it has.
void check_total(election& into, std::string_view name, std::optional<std::uint64_t> declared, std::uint64_t found);

// The lines of a text with "\n" line ends, which must outlive the reader.
class line_reader {
public:
    explicit line_reader(std::string_view text) : rest_(text) {}

    // The next line that is not blank, trimmed.
    std::optional<std::string_view> next();
    std::size_t number() const { return number_; }  // of the last line read

private:
    std::string_view rest_;
    std::size_t number_ = 0;
};

// Adds candidates to an election, and finds them by the names that ballots use.
class candidate_index {
public:
    explicit candidate_index(election& into) : into_(into) {}

    std::uint32_t add(std::string_view id, std::string_view name, std::size_t line);
    std::optional<std::uint32_t> find(std::string_view id) const;
    std::uint32_t at(std::string_view id, std::size_t line) const;

private:
    election& into_;
    std::map<std::string, std::uint32_t, std::less<>> by_id_;
};

}  // namespace sawt::formats
