// The methods whose score is a sum: each mark adds its value times the ballot's weight to its option. A method derives
// from additive_rule, reads its ballots, and completes the outcome with what is its own.
#pragma once

#include "ballot_paper.hpp"
#include "ranking.hpp"

#include <nlohmann/json.hpp>

namespace sawt {

class additive_rule : public counting_rule {
public:
    std::unique_ptr<tally> open_tally() const final;
    outcome count(std::span<const weighted_tally> parts) const final;

protected:
    explicit additive_rule(const rule_spec& spec);

    const ballot_paper& paper() const { return paper_; }

    // Reads a ballot that spreads `budget` over the options; with `use_all`, none may be left. `spend(points, left)`
    // takes one option's cost from what is left, and returns why the ballot is invalid, or "".
    template <class Spend>
    reading read_points(const nlohmann::json& ballot, std::int64_t budget, bool use_all, Spend spend) const {
        if (!ballot.is_object()) return invalid_ballot(reasons::wrong_shape);
        const auto points = ballot.find("points");
        if (points == ballot.end()) return blank_ballot();
        if (!points->is_object()) return invalid_ballot(reasons::wrong_shape);

        std::vector<mark> given;
        for (const auto& [id, value] : points->get_ref<const nlohmann::json::object_t&>()) {
            const auto option = paper().find(id);
            if (!option) return invalid_ballot(reasons::unknown_option);
            const auto on_it = whole_value(value);
            if (!on_it) return invalid_ballot(reasons::not_whole);
            if (const std::string_view why = spend(*on_it, budget); !why.empty()) return invalid_ballot(why);
            if (*on_it != 0) given.push_back({.option = *option, .value = *on_it});
        }
        if (given.empty()) return blank_ballot();
        if (use_all && budget > 0) return invalid_ballot(reasons::too_few);
        return counted_ballot(std::move(given));
    }

private:
    // Called when scores, places and the counted weight (as `base`) are there.
    virtual void complete(outcome&) const {}

    ballot_paper paper_;
    places wanted_;
};

}  // namespace sawt
