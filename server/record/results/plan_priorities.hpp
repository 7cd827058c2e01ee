// Which votes give the action plan its objectives. Pure.
#pragma once

#include "server/record/results/plan_projects.hpp"

#include <vector>

namespace sawt {

// In agenda order: the vote that the working groups are based on, and the others with the role `priorities`. Of a long
// list and the short list made from it, only one counts.
std::vector<held_vote> priority_votes(const workshop& state, const round_filter& admits);

}  // namespace sawt
