// BLT, the format of STV programs (Hill, Wichmann and Woodall 1987), with the usual extensions: comments, "=" between
// equal ranks, "-" for a skipped rank, and ballot ids in parentheses.
//
//   3 1          candidates and seats
//   -2           withdrawn candidates, if any
//   4 1 3 0      four ballots for candidate 1, then 3
//   0
//   "A" "B" "C" "Title"
#include "server/formats/ballot_format.hpp"
#include "server/formats/reading.hpp"
#include "server/formats/rule_record.hpp"
#include "server/formats/writing.hpp"

#include <algorithm>
#include <array>

namespace sawt::formats {

namespace {

// Spreadsheets save the numbers of a line with commas or semicolons between them.
constexpr std::string_view blt_separators = " \t,;";

// Removes and returns the next number or word; "" at the end of the line or at a comment.
std::string_view take_word(std::string_view& line) {
    while (!line.empty() && !line.starts_with('#'))
        if (const auto word = take_until(line, blt_separators); !word.empty()) return word;
    return {};
}

// The texts of a line such as `"A" "B" # comment` or `A "B"`. Empty if the line has any other shape.
std::vector<std::string_view> quoted_fields(std::string_view line) {
    std::vector<std::string_view> fields;
    if (const auto gap = line.find(" \""); !line.starts_with('"') && gap != std::string_view::npos) {
        fields.push_back(trimmed(line.substr(0, gap)));
        line.remove_prefix(gap + 1);
    }
    while (!line.empty() && !line.starts_with('#')) {
        const auto end = line.find('"', 1);
        if (!line.starts_with('"') || end == std::string_view::npos || line.substr(end + 1).starts_with('"')) return {};
        fields.push_back(line.substr(1, end - 1));
        line.remove_prefix(std::min(line.find_first_not_of(blt_separators, end + 1), line.size()));
    }
    return fields;
}

// A spreadsheet saves a line that has quotation marks as one cell, in quotation marks and with its own doubled.
std::string without_cell_quotes(std::string_view line) {
    const auto last = line.rfind('"');
    if (!line.starts_with('"') || last == 0) return std::string(line);
    const std::string inside(line.substr(1, last - 1));
    const std::string cell = replaced(inside, R"("")", R"(")");
    const bool is_doubled = cell != inside && replaced(cell, R"(")", R"("")") == inside;
    return is_doubled && !quoted_fields(cell).empty() ? cell : std::string(line);
}

// Of a line that holds one name. Scottish councils put the party after it: `"Name" "Party"` becomes `Name (Party)`.
std::string candidate_name(std::string_view line) {
    const auto fields = quoted_fields(line);
    if (fields.empty()) {
        const auto last = line.rfind('"');
        return std::string(line.starts_with('"') && last > 0 ? line.substr(1, last - 1) : line);
    }
    std::string name;
    for (const std::string_view field : fields)
        if (!field.empty()) name += name.empty() ? std::string(field) : " (" + std::string(field) + ")";
    return name;
}

class blt_reader {
public:
    blt_reader(std::string_view text, const ballot_sink& each) : lines_(text), each_(each) {}

    election read() && {
        read_header();
        while (read_ballot_line(required_line("the line with a single 0 that ends the ballots"))) {
        }
        read_names();
        record_.apply_to(result_);
        return std::move(result_);
    }

private:
    std::optional<std::string_view> next_line() {
        auto line = lines_.next();
        for (; line && line->starts_with('#'); line = lines_.next()) record_.read_comment(*line, lines_.number());
        return line;
    }

    std::string_view required_line(const std::string& what) {
        const auto line = next_line();
        if (!line) fail_at(std::max<std::size_t>(lines_.number(), 1), "the file ends before " + what);
        return *line;
    }

    void read_header() {
        std::string_view line = required_line("the numbers of candidates and seats");
        const auto count =
            read_integer(take_word(line), 1, candidates_max, "the number of candidates", lines_.number());
        result_.shared_params["seats"] =
            read_integer(take_word(line), 1, candidates_max, "the number of seats", lines_.number());
        if (!take_word(line).empty())
            fail_at(lines_.number(), "the first line must have only the numbers of candidates and seats");
        for (std::int64_t i = 1; i <= count; ++i) result_.candidates.push_back({std::to_string(i), ""});
        result_.method = "stv";
        result_.method_params = {{"variant", "scottish"}, {"tie_break", "backward"}};
    }

    std::uint32_t candidate_numbered(std::string_view number) const {
        const auto count = static_cast<std::int64_t>(result_.candidates.size());
        return static_cast<std::uint32_t>(read_integer(number, 1, count, "a candidate", lines_.number()) - 1);
    }

    // False for the line that ends the ballots.
    bool read_ballot_line(std::string_view line) {
        if (line.starts_with('[') || line.starts_with("/*"))
            fail_at(
                lines_.number(), "options in brackets and /* comments */ are not supported; remove " + excerpt(line));
        const bool has_id = line.starts_with('(');
        if (has_id) take_until(line, ")");
        std::string_view word = take_word(line);
        if (has_id && word != "1") fail_at(lines_.number(), "a ballot's id must be followed by the count 1");
        if (word.starts_with('"')) fail_at(lines_.number(), "a line with a single 0 must come before the names");
        if (std::string_view rest = line; word == "0" && take_word(rest).empty()) return false;
        for (; word.starts_with('-') && !has_ballots_; word = take_word(line))
            result_.candidates[candidate_numbered(word.substr(1))].withdrawn = true;
        for (; !word.empty(); word = take_word(line)) read_ballot(word, line);
        return true;
    }

    void read_ballot(std::string_view multiplier, std::string_view& line) {
        has_ballots_ = true;
        ballot_line ballot{.line = lines_.number()};
        if (multiplier.find('.') != std::string_view::npos && !multiplier.ends_with(".0"))
            ballot.weight = read_decimal(multiplier, "a ballot's weight", ballot.line);
        else
            ballot.n = read_count(multiplier, "the number of ballots", ballot.line);
        std::uint32_t tier = 0;
        for (std::string_view rank = take_word(line); rank != "0"; rank = take_word(line), ++tier) {
            if (rank.empty()) fail_at(ballot.line, "the ballot does not end with 0");
            if (rank == "-") continue;
            if (rank.ends_with('=')) fail_at(ballot.line, "\"=\" must stand between two candidates, without spaces");
            while (!rank.empty()) add_preference(ballot, {candidate_numbered(take_until(rank, "=")), tier});
        }
        each_(ballot);
    }

    // Names usually have a line each, and may then contain quotation marks.
    std::vector<std::string> take_names() {
        const std::size_t wanted = result_.candidates.size() + 1;
        std::vector<std::string> lines, names;
        while (const auto line = next_line()) {
            if (lines.empty() && is_digits(line->substr(0, 1)) && line->ends_with(" 0"))
                fail_at(lines_.number(), "this ballot comes after the line with a single 0 that ends the ballots");
            if (lines.size() < wanted) lines.push_back(without_cell_quotes(*line));
        }
        // Without a title, more texts than names and a title need are the names' parties.
        std::size_t texts = 0;
        for (const std::string& line : lines) texts += std::max<std::size_t>(quoted_fields(line).size(), 1);
        const bool has_line_each = lines.size() == wanted || (lines.size() + 1 == wanted && texts > wanted);
        for (std::string_view line : lines) {
            if (has_line_each || !line.starts_with('"')) {
                names.push_back(candidate_name(line));
                continue;
            }
            for (take_until(line, "\""); !line.empty() && names.size() < wanted; take_until(line, "\""))
                names.emplace_back(take_until(line, "\""));
        }
        return names;
    }

    void read_names() {
        const auto names = take_names();
        const std::size_t count = result_.candidates.size();
        if (names.size() < count)
            fail_at(lines_.number(),
                "the file ends after " + std::to_string(names.size()) + " of the " + std::to_string(count) + " names");
        for (std::size_t i = 0; i < count; ++i) result_.candidates[i].name = names[i];
        if (names.size() > count)
            result_.title = names[count];
        else
            result_.notes.emplace_back("no title follows the names, so a name may be missing");
    }

    line_reader lines_;
    const ballot_sink& each_;
    election result_;
    rule_record record_;
    bool has_ballots_ = false;
};

// BLT has no way to escape a quotation mark.
std::string blt_name(std::string_view text) { return "\"" + replaced(single_line(text), "\"", "”") + "\"\n"; }

}  // namespace

election read_blt(std::string_view text, const ballot_sink& each) { return blt_reader(text, each).read(); }

written_file write_blt(const election& of, std::span<const ballot_line> ballots) {
    const auto seats = of.shared_params.value("seats", std::uint64_t{1});
    if (seats > candidates_max) throw file_problem{"BLT holds at most " + std::to_string(candidates_max) + " seats"};
    std::string text = std::to_string(of.candidates.size()) + " " + std::to_string(seats) + "\n";
    for (const ballot_line& ballot : ballots)
        text += std::to_string(ballot.n) + " " + ranking_text(ballot.preferences, {" ", "="}) + " 0\n";
    text += "0\n";
    for (const candidate& one : of.candidates) text += blt_name(one.name);
    // The comments come last, where programs that know no comments have stopped reading.
    return {text + blt_name(of.title) + rule_comments(of, std::array{std::string_view("seats")}), ".blt"};
}

}  // namespace sawt::formats
