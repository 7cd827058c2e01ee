// The JSON text of a count case, parsed piece by piece. JSON values take over ten times the memory of their text, so
// the lists of ballots are cut into batches, and only one batch is parsed at a time. Throws a file_problem for a syntax
// error, with the same message as if the text had been parsed whole.
#pragma once

#include "server/record/results/count_case.hpp"

#include <string>
#include <vector>

namespace sawt::formats {

class case_text {
public:
    explicit case_text(std::string text);

    // The case with its lists of ballots emptied.
    nlohmann::json parse_head();

    // Visits the ballots of the list at `path`, "ballots" or "rounds[N].ballots".
    void each_ballot(const std::string& path, const ballot_visitor& visit);

    // Checks the syntax of the lists that each_ballot was not asked for.
    void check_unread_ballots();

    // Whole ballots with the commas between them. `end` is at the comma or bracket that follows.
    struct batch {
        std::string path;
        std::size_t begin = 0, end = 0;
        std::size_t depth = 0;  // of the list
        bool is_valid = false;  // it has been parsed
    };

private:
    std::optional<nlohmann::json> parse(batch& part) const;
    std::size_t end_with_comma(const batch& part) const { return part.end + (text_[part.end] == ',' ? 1 : 0); }
    void blank_batches(std::size_t count);
    [[noreturn]] void fail_at_first_error();

    std::string text_;
    std::vector<batch> batches_;
};

}  // namespace sawt::formats
