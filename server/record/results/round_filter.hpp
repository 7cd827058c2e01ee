// The action plan from some of a workshop's rounds, for readers who may not know all results. Pure functions.
#pragma once

#include <sawt/plan.hpp>

#include <functional>

namespace sawt {

// Whether a round's ballots may be used. An empty filter admits every round.
using round_filter = std::function<bool(const item_state&, const vote_round&)>;

// The official round if the filter admits it, else the newest earlier round that it admits and that could be official.
const vote_round* official_round(const item_state& it, const round_filter& admits);

// What the votes and the group work give, without the register: it has no project numbers, totals or progress.
strategy_plan room_plan_of(const workshop& of, const round_filter& admits);

// Without `has_content`, the plan lacks what is private until the organisers publish it.
strategy_plan plan_at(const workshop& of, const plan_query& query, const round_filter& admits, bool has_content);

}  // namespace sawt
