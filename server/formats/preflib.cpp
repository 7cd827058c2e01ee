// PrefLib's ordinal formats (preflib.org): strict or tied orders, complete or incomplete.
//
//   # ALTERNATIVE NAME 1: A
//   4: 1,{2,3}      four ballots for 1, then 2 and 3 equally
//
// The older layout, which begins with the number of alternatives and has no "#" lines, is read as well.
#include "server/formats/ballot_format.hpp"
#include "server/formats/reading.hpp"
#include "server/formats/rule_record.hpp"
#include "server/formats/writing.hpp"

#include <algorithm>

namespace sawt::formats {

namespace {

class preflib_reader {
public:
    preflib_reader(std::string_view text, const ballot_sink& each) : lines_(text), each_(each) {}

    election read() && {
        auto line = lines_.next();
        const bool is_old_layout = line && is_digits(*line);
        if (is_old_layout) {
            read_old_header(*line);
            line = lines_.next();
        }
        for (; line; line = lines_.next()) {
            if (line->starts_with('#'))
                read_header_line(*line);
            else
                read_order(*line, is_old_layout ? "," : ":");
        }
        complete_alternatives();
        check_total(result_, "NUMBER VOTERS", declared_voters_, voters_);
        check_total(result_, "NUMBER ALTERNATIVES", declared_alternatives_, result_.candidates.size());
        record_.apply_to(result_);
        return std::move(result_);
    }

private:
    void declare_alternatives(std::string_view count) {
        declared_alternatives_ = read_integer(count, 1, candidates_max, "the number of alternatives", lines_.number());
    }

    void read_old_header(std::string_view first) {
        declare_alternatives(first);
        for (std::uint64_t i = 0; i < declared_alternatives_; ++i) {
            std::string_view line = lines_.next().value_or("");
            const std::string_view id = take_until(line, ",");
            index_.add(id, trimmed(line), lines_.number());
        }
        std::string_view totals = lines_.next().value_or("");
        declared_voters_ = read_count(take_until(totals, ","), "the number of voters", lines_.number());
    }

    void read_header_line(std::string_view line) {
        record_.read_comment(line, lines_.number());
        line.remove_prefix(1);
        const std::string key = replaced(lower_case(take_until(line, ":")), "\u00a0", " ");
        const std::string_view value = trimmed(line);
        constexpr std::string_view name_key = "alternative name ";
        if (key.starts_with(name_key))
            index_.add(trimmed(std::string_view(key).substr(name_key.size())), value, lines_.number());
        if (key == "title") result_.title = value;
        if (key == "number alternatives") declare_alternatives(value);
        if (key == "number voters") declared_voters_ = read_count(value, "the number of voters", lines_.number());
        if (key != "data type") return;
        const std::string type = lower_case(value);
        if (type != "soc" && type != "soi" && type != "toc" && type != "toi")
            fail_at(lines_.number(), "the data type must be soc, soi, toc or toi, not " + excerpt(value));
    }

    // Alternatives without names are numbered from 1.
    void complete_alternatives() {
        if (!result_.candidates.empty()) return;
        if (!declared_alternatives_)
            fail_at(std::max<std::size_t>(lines_.number(), 1),
                "the header is missing; it needs \"# NUMBER ALTERNATIVES: N\" or \"# ALTERNATIVE NAME 1: …\" lines");
        for (std::uint64_t i = 1; i <= *declared_alternatives_; ++i)
            index_.add(std::to_string(i), std::to_string(i), lines_.number());
    }

    void read_order(std::string_view line, std::string_view after_count) {
        complete_alternatives();
        ballot_line ballot{.line = lines_.number()};
        if (after_count == ":" && line.find(':') == std::string_view::npos)
            fail_at(ballot.line, "expected ballots such as \"4: 1,2,3\", not " + excerpt(line));
        ballot.n = read_count(take_until(line, after_count), "the number of ballots", ballot.line);
        for (std::uint32_t tier = 0; !(line = trimmed(line)).empty(); ++tier) read_tier(line, tier, ballot);
        voters_ += ballot.n;
        each_(ballot);
    }

    void read_tier(std::string_view& line, std::uint32_t tier, ballot_line& ballot) const {
        if (!line.starts_with('{'))
            return add_preference(ballot, {index_.at(take_until(line, ","), ballot.line), tier});
        if (line.find('}') == std::string_view::npos) fail_at(ballot.line, "a \"{\" has no closing \"}\"");
        for (std::string_view tied = take_until(line, "}").substr(1); !tied.empty();)
            add_preference(ballot, {index_.at(take_until(tied, ","), ballot.line), tier});
        if (!take_until(line, ",").empty()) fail_at(ballot.line, "a comma is missing after \"}\"");
    }

    line_reader lines_;
    const ballot_sink& each_;
    election result_;
    candidate_index index_{result_};
    rule_record record_;
    std::optional<std::uint64_t> declared_alternatives_, declared_voters_;
    std::uint64_t voters_ = 0;
};

// The narrowest of soc, soi, toc and toi that holds the ballots.
std::string data_type(const election& of, std::span<const ballot_line> ballots) {
    const auto has_tie = [](const ballot_line& ballot) {
        return std::ranges::adjacent_find(ballot.preferences, {}, &preference::tier) != ballot.preferences.end();
    };
    const auto is_complete = [&](const ballot_line& one) { return one.preferences.size() == of.candidates.size(); };
    return {
        std::ranges::any_of(ballots, has_tie) ? 't' : 's', 'o', std::ranges::all_of(ballots, is_complete) ? 'c' : 'i'};
}

}  // namespace

election read_preflib(std::string_view text, const ballot_sink& each) { return preflib_reader(text, each).read(); }

written_file write_preflib(const election& of, std::span<const ballot_line> ballots) {
    std::uint64_t voters = 0;
    for (const ballot_line& ballot : ballots) voters += ballot.n;
    const std::string type = data_type(of, ballots);
    std::string text = "# TITLE: " + single_line(of.title) + "\n# DATA TYPE: " + type +
        "\n# MODIFICATION TYPE: original\n# NUMBER ALTERNATIVES: " + std::to_string(of.candidates.size()) +
        "\n# NUMBER VOTERS: " + std::to_string(voters) + "\n# NUMBER UNIQUE ORDERS: " + std::to_string(ballots.size()) +
        "\n";
    for (std::size_t i = 0; i < of.candidates.size(); ++i)
        text += "# ALTERNATIVE NAME " + std::to_string(i + 1) + ": " + single_line(of.candidates[i].name) + "\n";
    text += rule_comments(of);
    for (const ballot_line& ballot : ballots)
        text += std::to_string(ballot.n) + ": " + ranking_text(ballot.preferences, {",", ",", "{", "}"}) + "\n";
    return {std::move(text), "." + type};
}

}  // namespace sawt::formats
