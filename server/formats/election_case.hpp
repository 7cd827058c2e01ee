// A file in one of the ballot formats, presented as a count case. The text is read twice: once to check it and learn
// its candidates, and again for each_ballot. It must outlive this object. Throws a file_problem.
#pragma once

#include "server/formats/ballot_format.hpp"
#include "server/record/results/count_case.hpp"

namespace sawt::formats {

class election_case {
public:
    // `method` replaces the file's own, unless it is empty.
    election_case(std::string_view text, const ballot_format& format, const std::string& method);

    const election& description() const { return election_; }
    std::vector<std::string> warnings() const;

    // The case with an empty list of ballots.
    nlohmann::json head() const;

    // Visits the ballots in the form that the parameters of `head` ask for. A ballot's place is its line.
    void each_ballot(const nlohmann::json& head, const ballot_visitor& visit) const;

private:
    void survey(const ballot_line& ballot);
    void add_limits(nlohmann::json& params) const;
    std::string ballot_member(const nlohmann::json& params) const;
    void check_fit(const std::string& member) const;

    // What the ballots have, for the parameters that the file does not state.
    struct extremes {
        std::uint64_t ballots = 0;
        std::int64_t least_points = 0, most_points = 1, most_total = 1;
        std::size_t ranked_line = 0;   // the first that ranks one candidate above another
        std::size_t unrated_line = 0;  // the first that names candidates and rates none
    };

    std::string_view text_;
    const ballot_format& format_;
    extremes seen_;
    election election_;
    const method_traits* method_ = nullptr;
};

}  // namespace sawt::formats
