// Pabulib (pabulib.org), for participatory budgets: the tables META, PROJECTS and VOTES, each with a row of column
// names, and with semicolons between the cells.
#include "server/export/plain_text/csv.hpp"
#include "server/formats/ballot_format.hpp"
#include "server/formats/csv_reader.hpp"
#include "server/formats/reading.hpp"
#include "server/formats/rule_record.hpp"
#include "server/formats/writing.hpp"

#include <algorithm>
#include <array>

namespace sawt::formats {

namespace {

// The values of `rule` that Sawt has. `parameter` is the one that tells a rule from the others of its method.
struct pabulib_rule {
    std::string_view name, method, parameter, value;
};
constexpr std::array pabulib_rules{
    pabulib_rule{"greedy", "pb_greedy", "skip", "true"},
    pabulib_rule{"greedy-no-skip", "pb_greedy", "skip", "false"},
    pabulib_rule{"equalshares", "pb_mes", "completion", "\"none\""},
    pabulib_rule{"equalshares/add1", "pb_mes", "completion", "\"add1\""},
};

// A spreadsheet may have saved the file with another delimiter. The column names "key" and "value" show which.
char pabulib_delimiter(std::string_view text) {
    const std::string start = lower_case(text.substr(0, 4096));
    const auto found = start.find_first_of(";,\t", start.find("key"));
    return found == std::string::npos ? ';' : start[found];
}

class pabulib_reader {
public:
    pabulib_reader(std::string_view text, const ballot_sink& each)
        : rows_(text, pabulib_delimiter(text)), each_(each) {}

    election read() && {
        if (!rows_.next(row_) || !is_heading("meta")) fail("a Pabulib file must begin with the line META");
        while (next_row_before("PROJECTS")) read_meta();
        if (!result_.shared_params.contains("budget")) fail("META has no budget");
        if (!has_vote_type_) fail("META has no vote_type");
        read_projects();
        read_votes();
        record_.apply_to(result_);
        auto& costs = result_.shared_params["costs"] = nlohmann::json::object();
        for (std::size_t i = 0; i < costs_.size(); ++i) costs[result_.candidates[i].id] = to_text(costs_[i]);
        return std::move(result_);
    }

private:
    [[noreturn]] void fail(const std::string& cause) const { fail_at(rows_.line(), cause); }
    bool is_heading(std::string_view name) const { return row_.size() == 1 && lower_case(row_[0]) == lower_case(name); }

    std::string_view cell(std::optional<std::size_t> column) const {
        return column && *column < row_.size() ? std::string_view(row_[*column]) : std::string_view();
    }

    bool next_row_before(const std::string& heading) {
        if (!rows_.next(row_)) fail("the file ends before the line " + heading);
        return !is_heading(heading);
    }

    // These two look at the current row, which must hold the column names.
    std::optional<std::size_t> find_column(std::string_view name) const {
        const auto found = std::ranges::find(row_, name, lower_case);
        if (found == row_.end()) return std::nullopt;
        if (std::ranges::count(row_, name, lower_case) > 1) fail("there are two columns " + excerpt(name));
        return static_cast<std::size_t>(found - row_.begin());
    }
    std::size_t required_column(std::string_view name) const {
        const auto found = find_column(name);
        if (!found) fail("the column " + excerpt(name) + " is missing from the row of column names");
        return *found;
    }

    void read_meta() {
        const std::string key = lower_case(cell(0));
        const std::string_view value = cell(1);
        const std::size_t line = rows_.line();
        if (value.empty()) return;
        if (key == "budget" && row_.size() > 2) fail("the budget must be one cell");
        if (key == "description") result_.title = value;
        if (key == "budget") result_.shared_params["budget"] = to_text(read_decimal(value, "the budget", line));
        if (key == "vote_type") read_vote_type(lower_case(value));
        if (key == "rule") read_rule(lower_case(value));
        if (key == "num_projects") declared_projects_ = read_count(value, key, line);
        if (key == "num_votes") declared_votes_ = read_count(value, key, line);
        if (key == "max_length" && is_digits(value)) max_length_ = read_integer(value, 1, points_max, key, line);
        if (key == "default_score" && value != "0") fail("a default_score other than 0 is not supported");
        if (key == "scoring_fn" && lower_case(value) != "borda") fail("the only supported scoring_fn is Borda");
        if (key == "sawt") record_.read(value, line);
    }

    void read_vote_type(const std::string& type) {
        has_vote_type_ = true;
        if (type == "approval" || type == "choose-1")
            result_.kind = ballot_kind::approvals;
        else if (type == "cumulative" || type == "scoring")
            result_.kind = ballot_kind::points;
        else if (type != "ordinal")
            fail("vote_type must be approval, choose-1, ordinal, cumulative or scoring, not " + excerpt(type));
    }

    void read_rule(const std::string& name) {
        const auto* const known = std::ranges::find(pabulib_rules, name, &pabulib_rule::name);
        if (known == pabulib_rules.end()) {
            result_.unknown_rule = name;
            return;
        }
        result_.method = known->method;
        result_.method_params[std::string(known->parameter)] = nlohmann::json::parse(known->value);
    }

    void read_projects() {
        rows_.next(row_);
        const std::size_t id = required_column("project_id"), cost = required_column("cost");
        const auto name = find_column("name"), selected = find_column("selected");
        if (selected) result_.stated_winners.emplace();
        const std::size_t columns = row_.size();
        while (next_row_before("VOTES")) {
            // An unquoted delimiter in a name moves only the cells after it.
            if (row_.size() > columns && name.value_or(0) < std::max(id, cost)) fail_for_extra_cells();
            if (row_.size() > columns) result_.stated_winners.reset();
            index_.add(cell(id), cell(name).empty() ? cell(id) : cell(name), rows_.line());
            if (result_.stated_winners && cell(selected) == "1") result_.stated_winners->emplace(cell(id));
            costs_.push_back(read_decimal(cell(cost), "a project's cost", rows_.line()));
        }
        check_total(result_, "num_projects", declared_projects_, costs_.size());
    }

    [[noreturn]] void fail_for_extra_cells() const {
        fail("the row has more cells than there are columns; put quotation marks around a cell that has a delimiter");
    }

    void read_votes() {
        rows_.next(row_);
        const std::size_t vote = required_column("vote"), columns = row_.size();
        const bool has_points = result_.kind == ballot_kind::points;
        const std::size_t points = has_points ? required_column("points") : 0;
        const auto weight = find_column("weight");
        std::uint64_t votes = 0;
        for (; rows_.next(row_); ++votes) {
            if (row_.size() > columns) fail_for_extra_cells();
            // Python programs write an empty cell as "None".
            if (!index_.find("None")) std::ranges::replace(row_, std::string("None"), std::string());
            ballot_line ballot = read_projects_of_vote(cell(vote));
            if (has_points) read_points_of_vote(cell(points), ballot);
            if (!cell(weight).empty()) ballot.weight = read_decimal(cell(weight), "a vote's weight", ballot.line);
            each_(ballot);
        }
        check_total(result_, "num_votes", declared_votes_, votes);
        if (result_.kind == ballot_kind::ranking && max_length_) result_.shared_params["max_ranked"] = *max_length_;
    }

    ballot_line read_projects_of_vote(std::string_view ids) const {
        ballot_line ballot{.line = rows_.line()};
        const bool is_ranked = result_.kind == ballot_kind::ranking;
        for (std::uint32_t place = 0; !ids.empty(); ++place)
            add_preference(ballot, {index_.at(take_until(ids, ","), ballot.line), is_ranked ? place : 0});
        return ballot;
    }

    void read_points_of_vote(std::string_view list, ballot_line& ballot) const {
        const auto count = list.empty() ? 0 : static_cast<std::size_t>(std::ranges::count(list, ',')) + 1;
        if (count != ballot.preferences.size())
            fail("the vote names " + std::to_string(ballot.preferences.size()) + " projects but has points for " +
                std::to_string(count));
        for (preference& one : ballot.preferences) one.points = read_points(take_until(list, ","), ballot.line);
        rank_by_points(ballot);
    }

    csv_reader rows_;
    std::vector<std::string> row_;
    const ballot_sink& each_;
    election result_;
    candidate_index index_{result_};
    rule_record record_;
    std::vector<rational> costs_;
    std::optional<std::uint64_t> declared_projects_, declared_votes_;
    std::optional<std::int64_t> max_length_;
    bool has_vote_type_ = false;
};

std::string pabulib_amount(const nlohmann::json& value) {
    constexpr std::size_t digits_max = 18;  // on each side of the point
    const std::string given = value.is_string() ? value.get<std::string>() : value.dump();
    rational amount = parse_rational(given).value();
    std::size_t decimals = 0;
    for (; denominator(amount) != 1 && decimals < digits_max; ++decimals) amount *= 10;
    std::string digits = to_text(amount);
    if (denominator(amount) != 1 || digits.size() > decimals + digits_max)
        throw file_problem{"Pabulib needs amounts that are decimal numbers of ordinary length, not " + excerpt(given)};
    if (decimals == 0) return digits;
    if (digits.size() <= decimals) digits.insert(0, decimals + 1 - digits.size(), '0');
    return digits.insert(digits.size() - decimals, ".");
}

// "unknown" is Pabulib's word for any other rule.
std::string pabulib_rule_name(const election& of) {
    const nlohmann::json& params = of.method_params;
    if (params.value("by", "votes") != "votes" || params.value("utility", "cost") != "cost") return "unknown";
    for (const pabulib_rule& rule : pabulib_rules)
        if (rule.method == of.method &&
            params.value(std::string(rule.parameter), nlohmann::json()).dump() == rule.value)
            return std::string(rule.name);
    return "unknown";
}

// Many programs read these files line by line, and people open them in spreadsheets.
std::string pabulib_text(std::string_view text) { return exporting::csv_cell(single_line(text)); }

std::string pabulib_meta(const election& of, std::uint64_t votes) {
    std::string text = "META\nkey;value\ndescription;" + pabulib_text(of.title) + "\nnum_projects;" +
        std::to_string(of.candidates.size()) + "\nnum_votes;" + std::to_string(votes) + "\nbudget;" +
        pabulib_amount(of.shared_params.at("budget")) + "\nvote_type;approval\nrule;" + pabulib_rule_name(of) + "\n";
    std::string comment;
    for (std::size_t i = 0; i < of.notes.size(); ++i)
        comment += (i == 0 ? "#" : " #") + std::to_string(i + 1) + ": " + of.notes[i];
    if (!comment.empty()) text += "comment;" + pabulib_text(comment) + "\n";
    // JSON escapes keep the guard against formulas from changing the record. A budget has no negative parameters.
    std::string record = rule_record_text(of, std::to_array<std::string_view>({"budget", "costs"}));
    for (const auto& [sign, escape] : {std::pair("-", "\\u002d"), {"=", "\\u003d"}, {"+", "\\u002b"}, {"@", "\\u0040"}})
        record = replaced(std::move(record), sign, escape);
    return text + "sawt;" + pabulib_text(record) + "\n";
}

}  // namespace

election read_pabulib(std::string_view text, const ballot_sink& each) { return pabulib_reader(text, each).read(); }

written_file write_pabulib(const election& of, std::span<const ballot_line> ballots) {
    constexpr std::size_t voter_id_bytes_max = 10;
    std::uint64_t voters = 0, bytes = 0;
    std::vector<std::uint64_t> votes(of.candidates.size());
    std::vector<std::string> lists;
    for (const ballot_line& ballot : ballots) {
        voters += ballot.n;
        for (const preference& one : ballot.preferences) votes[one.candidate] += ballot.n;
        lists.push_back(";" + ranking_text(ballot.preferences, {",", ","}) + "\n");
        bytes += ballot.n * (voter_id_bytes_max + lists.back().size());
    }
    if (bytes > file_bytes_max / 2)
        throw file_problem{
            "Pabulib needs a row for each of the " + std::to_string(voters) + " votes, which is too many"};

    std::string text = pabulib_meta(of, voters) + "PROJECTS\nproject_id;cost;votes;name\n";
    for (std::size_t i = 0; i < of.candidates.size(); ++i)
        text += std::to_string(i + 1) + ";" + pabulib_amount(of.shared_params.at("costs").at(of.candidates[i].id)) +
            ";" + std::to_string(votes[i]) + ";" + pabulib_text(of.candidates[i].name) + "\n";
    text += "VOTES\nvoter_id;vote\n";
    std::uint64_t row = 0;
    for (std::size_t i = 0; i < ballots.size(); ++i)
        for (std::uint64_t copy = 0; copy < ballots[i].n; ++copy) text.append(std::to_string(++row)).append(lists[i]);
    return {std::move(text), ".pb"};
}

}  // namespace sawt::formats
