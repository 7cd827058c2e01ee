// The total that a required majority is a share of, and the votes that it takes. The verdict and its explanation
// both use these. Pure.
#pragma once

#include "server/record/counting/majority_rule.hpp"

#include <sawt/ballot_box.hpp>

#include <algorithm>

namespace sawt {

inline rational majority_total(majority_base base, const turnout& cast, const electorate& entitled) {
    if (base == majority_base::cast) return cast.weight;
    const std::uint64_t present = cast.ballots + entitled.non_voters, members = entitled.eligible.value_or(present);
    // Guests may have joined too, and there may be more ballots than members.
    return {base == majority_base::members ? members : std::max(cast.ballots, std::min(present, members))};
}

// Votes come in steps: of one ballot, or of a fraction of one where groups weigh fractions. This is the least number
// of them that is the required majority of `base`.
inline rational votes_needed(
    const majority_rule& required, const rational& base, const outcome& total, const group_weighting& weighting) {
    rational above = required.limit(base);
    boost::multiprecision::cpp_int parts = denominator(total.base);
    for (const auto& score : total.scores)
        if (score) parts = lcm(parts, denominator(*score));
    if (weighting.how == group_weighting::mode::multiplier)
        for (const auto& [group, weight] : weighting.weights) parts = lcm(parts, denominator(weight));
    const rational steps = above * parts;
    if (required.is_inclusive && steps > 0 && denominator(steps) == 1) return above;
    return rational(numerator(steps) / denominator(steps) + 1, parts);
}

}  // namespace sawt
