// The total that a required majority is a share of. Pure.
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

}  // namespace sawt
