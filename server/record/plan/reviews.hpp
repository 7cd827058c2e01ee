// The decisions of a review, and what accepting one does to the plan. Pure functions.
#pragma once

#include "server/record/plan/reader.hpp"

#include <sawt/plan.hpp>

namespace sawt::planning {

// From the review's own log. A vote that is open, annulled or without a result decides nothing.
std::vector<review_decision> decisions_of_review(const workshop& review, std::int64_t utc_offset);

// As the member `decide` of the command `register` has it, without `accept`.
nlohmann::json decision_json(const review_decision& decision);

// Does nothing if it was accepted before, or is declined again. `all` is the register of `state`.
void record_decision(const workshop& state, plan_register& all, review_decision decision, change_source source);

// The decision that this entry accepted, or null.
const review_decision* accepted_at(const plan_register& all, entry_number entry);

// The latest record of each decision, with the project's number and title.
std::vector<review_decision> decisions_in(
    const strategy_plan& plan, const plan_register& all, const register_reader& at);

}  // namespace sawt::planning
