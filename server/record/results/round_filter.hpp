// The action plan from some of a workshop's rounds, for readers who may not know all results. Pure functions.
#pragma once

#include <sawt/plan.hpp>

#include <functional>

namespace sawt {

// Whether a round's ballots may be used. An empty filter admits every round.
using round_filter = std::function<bool(const item_state&, const vote_round&)>;

// The official round if the filter admits it, else the newest earlier round that it admits and that could be official.
const vote_round* official_round(const item_state& it, const round_filter& admits);

strategy_plan plan_of(const workshop& of, const round_filter& admits);

}  // namespace sawt
