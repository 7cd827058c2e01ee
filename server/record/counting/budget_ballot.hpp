// The ballot of the budget rules: approvals, points or a ranking, as the parameter `ballot` says. Immutable.
#pragma once

#include "ballot_paper.hpp"
#include "params.hpp"

namespace sawt {

class budget_ballot {
public:
    // Reads `ballot` and, for rankings, `max_ranked`. Throws a rule_problem for a wrong value.
    budget_ballot(const params& rules, const ballot_paper& paper);

    // Each mark's value is the points that the ballot gives the project, at least 1. An approval is one point.
    reading read(const ballot_paper& paper, const nlohmann::json& ballot) const;

private:
    reading read_ranks(const ballot_paper& paper, const nlohmann::json& ballot) const;

    enum class form : std::uint8_t { approve, points, ranking };

    form form_ = form::approve;
    std::int64_t first_rank_points_ = 0;
};

// True for a parameter that the method takes in a count case but not in an agenda, whose voters can only tick projects.
bool is_case_only_parameter(std::string_view method, std::string_view name);

}  // namespace sawt
