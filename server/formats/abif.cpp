// ABIF, the Aggregated Ballot Information Format (github.com/electorama/abif), for rankings and ratings.
//
//   {"title": "Example"}
//   =A:[Full name]
//   4: A>B=[Another name]
//   3: A/5, B/0
#include "server/formats/ballot_format.hpp"
#include "server/formats/reading.hpp"
#include "server/formats/rule_record.hpp"
#include "server/formats/writing.hpp"

#include <algorithm>
#include <array>

namespace sawt::formats {

namespace {

// Values of `tally_method`, and the methods that they mean.
constexpr auto abif_methods = std::to_array<std::pair<std::string_view, std::string_view>>(
    {{"IRV", "irv"}, {"RCV", "irv"}, {"STV", "stv"}, {"STAR", "star"}, {"FPTP", "plurality"},
        {"plurality", "plurality"}, {"approval", "approval"}, {"score", "score"}, {"Borda", "borda"},
        {"Condorcet", "condorcet"}, {"Schulze", "schulze"}, {"ranked pairs", "ranked_pairs"}});

std::string_view without_quotes(std::string_view text) {
    const bool is_quoted = text.size() >= 2 && text.front() == '"' && text.back() == '"';
    return is_quoted ? text.substr(1, text.size() - 2) : text;
}

// Removes and returns the text before the first of `ends`, which stays.
std::string_view take_before(std::string_view& line, std::string_view ends) {
    const std::string_view taken = line.substr(0, line.find_first_of(ends));
    line.remove_prefix(taken.size());
    return trimmed(taken);
}

// Removes and returns one key or value of a metadata line.
std::string_view take_metadata_part(std::string_view& line, std::string_view ends) {
    std::size_t size = 0, depth = 0;
    for (bool in_string = false; size < line.size(); ++size) {
        const char c = line[size];
        if (c == '"') in_string = !in_string;
        if (in_string && c == '\\') ++size;
        if (in_string) continue;
        if (depth == 0 && ends.find(c) != std::string_view::npos) break;
        if (c == '[' || c == '{') ++depth;
        if ((c == ']' || c == '}') && depth > 0) --depth;
    }
    const std::string_view part = line.substr(0, size);
    line.remove_prefix(part.size());
    return without_quotes(trimmed(part));
}

class abif_reader {
public:
    abif_reader(std::string_view text, const ballot_sink& each) : lines_(text), each_(each) {}

    election read() && {
        while (const auto line = lines_.next()) {
            if (line->starts_with('#'))
                record_.read_comment(*line, lines_.number());
            else if (line->starts_with('{'))
                read_metadata(*line);
            else if (line->starts_with('=') || line->starts_with('['))
                read_declaration(*line);
            else
                read_ballots(*line);
        }
        if (result_.candidates.empty()) throw file_problem{"the file has no candidates and no ballots"};
        finish();
        return std::move(result_);
    }

private:
    [[noreturn]] void fail(const std::string& cause) const { fail_at(lines_.number(), cause); }

    // Metadata is like JSON, but its keys need no quotation marks.
    void read_metadata(std::string_view line) {
        while (line.starts_with('{') || line.starts_with(',')) {
            line.remove_prefix(1);
            const std::string_view key = take_metadata_part(line, ":}");
            if (!line.starts_with(':')) break;
            line.remove_prefix(1);
            set_metadata(key, take_metadata_part(line, ",}"));
        }
        if (!line.starts_with('}')) fail("metadata must be on one line, as in {\"title\": \"Example\"}");
    }

    void set_metadata(std::string_view key, std::string_view value) {
        const std::size_t line = lines_.number();
        if (key == "title") result_.title = value;
        if (key == "min_rating") result_.scale_min = read_points(value, line);
        if (key == "max_rating") result_.scale_max = read_points(value, line);
        if (key == "ballotcount") declared_ballots_ = read_count(value, key, line);
        if (key == "seats") result_.shared_params["seats"] = read_integer(value, 1, candidates_max, key, line);
        if (key == "ballot_type") is_approval_ = value == "approval" || value == "choose_many";
        if (key != "tally_method") return;
        const auto* const known = std::ranges::find_if(
            abif_methods, [&](const auto& one) { return lower_case(one.first) == lower_case(value); });
        result_.method = known == abif_methods.end() ? "" : known->second;
        result_.unknown_rule = known == abif_methods.end() ? value : "";
    }

    // A bare token, or a name in brackets or quotation marks.
    std::string_view take_name(std::string_view& line) const {
        line = trimmed(line);
        if (!line.starts_with('[') && !line.starts_with('"')) {
            const std::string_view token = take_before(line, " \t>=,/:#[]\"{}<;");
            if (token.empty()) fail("a candidate is missing" + (line.empty() ? "" : " before " + excerpt(line)));
            line = trimmed(line);
            return token;
        }
        const auto end = line.find(line.front() == '[' ? ']' : '"', 1);
        if (end == std::string_view::npos) fail("the name " + excerpt(line) + " is not closed");
        const std::string_view name = trimmed(line.substr(1, end - 1));
        line = trimmed(line.substr(end + 1));
        return name;
    }

    // "=A:[Name]", or in early files "[Name]: A".
    void read_declaration(std::string_view line) {
        const bool id_first = line.starts_with('=');
        if (id_first) line.remove_prefix(1);
        std::string_view id = take_name(line);
        if (!line.starts_with(':')) fail("a candidate must be declared as in =A:[Full name]");
        line = trimmed(line.substr(1));
        const bool is_bare = !line.starts_with('[') && !line.starts_with('"');
        std::string_view name = is_bare ? take_before(line, "#") : take_name(line);
        if (!id_first) std::swap(id, name);
        const auto used = index_.find(id);
        if (used && undeclared_.erase(*used) > 0)
            result_.candidates[*used].name = name;
        else
            by_name_.emplace(name, index_.add(id, name, lines_.number()));
    }

    std::uint32_t candidate_named(std::string_view name) {
        if (const auto known = index_.find(name)) return *known;
        if (const auto known = by_name_.find(name); known != by_name_.end()) return known->second;
        const std::uint32_t added = index_.add(name, name, lines_.number());
        undeclared_.emplace(added, lines_.number());
        return added;
    }

    void read_ballots(std::string_view line) {
        if (line.find_first_of(":*") == std::string_view::npos)
            fail("expected ballots such as \"4: A>B\", not " + excerpt(line));
        ballot_line ballot{.line = lines_.number()};
        ballot.n = read_count(take_until(line, ":*"), "the number of ballots", ballot.line);
        const bool has_commas = read_preferences(trimmed(line), ballot);
        const auto is_rated = [](const preference& one) { return one.points.has_value(); };
        const bool has_ratings = std::ranges::any_of(ballot.preferences, is_rated);
        if (has_commas && !has_ratings && !is_approval_)
            fail("commas do not rank candidates; use \">\" and \"=\", or give ratings as in A/5");
        if (has_commas && has_ratings) rank_by_points(ballot);
        if (has_ratings) result_.kind = ballot_kind::points;
        ballots_ += ballot.n;
        each_(ballot);
    }

    // Returns whether any separator is a comma. A comment, or a colon with further data, ends the ballot.
    bool read_preferences(std::string_view line, ballot_line& ballot) {
        const auto is_at_end = [&] { return line.empty() || line.front() == '#' || line.front() == ':'; };
        bool has_commas = false;
        if (is_at_end()) return false;
        for (std::uint32_t tier = 0;; line.remove_prefix(1)) {
            preference next{candidate_named(take_name(line)), tier};
            if (line.starts_with('/'))
                next.points = read_points(trimmed(take_before(line, ">=,:#").substr(1)), ballot.line);
            add_preference(ballot, next);
            if (is_at_end()) return has_commas;
            if (line.front() == '>')
                ++tier;
            else if (line.front() == ',')
                has_commas = true;
            else if (line.front() != '=')
                fail(
                    "expected \">\", \"=\" or \",\" before " + excerpt(line) + "; a name with spaces needs [brackets]");
        }
    }

    void finish() {
        if (is_approval_ && result_.method.empty() && result_.unknown_rule.empty()) result_.method = "approval";
        if (result_.method == "score") result_.method_params["rank_by"] = "sum";  // as other programs count it
        check_total(result_, "ballotcount", declared_ballots_, ballots_);
        if (!by_name_.empty())
            for (const auto& [index, line] : undeclared_)
                result_.notes.push_back("line " + std::to_string(line) + ": " + excerpt(result_.candidates[index].id) +
                    " is not declared, and is counted as a further candidate");
        record_.apply_to(result_);
    }

    line_reader lines_;
    const ballot_sink& each_;
    election result_;
    candidate_index index_{result_};
    rule_record record_;
    std::map<std::string_view, std::uint32_t> by_name_;
    std::map<std::uint32_t, std::size_t> undeclared_;  // with the line of their first use
    std::optional<std::uint64_t> declared_ballots_;
    std::uint64_t ballots_ = 0;
    bool is_approval_ = false;
};

// ABIF has no way to escape a bracket, and other readers take any "#" for the start of a comment.
std::string abif_text(std::string_view text) {
    return replaced(replaced(replaced(single_line(text), "[", "("), "]", ")"), "#", "＃");
}

std::string abif_metadata(const char* key, const nlohmann::json& value) {
    return "{\"" + std::string(key) + "\": " + value.dump() + "}\n";
}

// ABIF writes an approval as the rating 1, and its absence as 0.
std::vector<preference> approvals_as_ratings(const election& of, const ballot_line& ballot) {
    ballot_line rated;
    for (std::uint32_t i = 0; i < of.candidates.size(); ++i) rated.preferences.push_back({i, 0, 0});
    for (const preference& one : ballot.preferences) rated.preferences[one.candidate].points = 1;
    rank_by_points(rated);
    return std::move(rated.preferences);
}

}  // namespace

election read_abif(std::string_view text, const ballot_sink& each) { return abif_reader(text, each).read(); }

written_file write_abif(const election& of, std::span<const ballot_line> ballots) {
    std::string text = abif_metadata("title", abif_text(of.title));
    const bool is_approval = of.kind == ballot_kind::approvals;
    text += abif_metadata("ballot_type",
        is_approval                          ? "choose_many"
            : of.kind == ballot_kind::points ? "rated"
                                             : "ranked");
    const auto* const known =
        std::ranges::find_if(abif_methods, [&](const auto& one) { return one.second == of.method; });
    if (known != abif_methods.end()) text += abif_metadata("tally_method", known->first);
    if (of.scale_min) text += abif_metadata("min_rating", *of.scale_min);
    if (of.scale_max) text += abif_metadata("max_rating", *of.scale_max);
    text += rule_comments(of);
    for (std::size_t i = 0; i < of.candidates.size(); ++i) {
        text += "=c" + std::to_string(i + 1) + ":[" + abif_text(of.candidates[i].name) + "]\n";
    }
    for (const ballot_line& ballot : ballots) {
        if (std::ranges::any_of(ballot.preferences, [](const preference& one) { return one.points.value_or(0) < 0; }))
            throw file_problem{"ABIF has no negative ratings"};
        const auto preferences = is_approval ? approvals_as_ratings(of, ballot) : ballot.preferences;
        text += std::to_string(ballot.n) + ":" + ranking_text(preferences, {">", "=", "", "", "c"}) + "\n";
    }
    return {std::move(text), ".abif"};
}

}  // namespace sawt::formats
