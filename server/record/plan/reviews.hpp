// The decisions of a review, and what accepting one does to the plan. Pure functions.
#pragma once

#include "server/record/plan/reader.hpp"

#include <sawt/plan.hpp>

namespace sawt::planning {

// From the review's own log. A vote that is open, annulled or without a result decides nothing.
std::vector<review_decision> decisions_of_review(const workshop& review, std::int64_t utc_offset);

// As the member `decide` of the command `register` has it, without `accept`.
nlohmann::json decision_json(const review_decision& decision);

// Does nothing if it was accepted before, or is declined again, unless that was withdrawn. `all` is the register of
// `state`.
void record_decision(const workshop& state, plan_register& all, review_decision decision, change_source source);

// Undoes what accepting it changed, except where the organisers have set the field since.
void withdraw_decision(plan_register& all, entry_number recorded, change_source source);

// The decision that this entry accepted or declined, or null.
const review_decision* recorded_at(const plan_register& all, entry_number entry);

// The decision that this entry accepted, or null.
const review_decision* accepted_at(const plan_register& all, entry_number entry);

// The project's title on the day of the vote, so that a later one does not rewrite what was voted on.
local_text title_at_vote(
    const plan_project& project, const review_decision& decision, const plan_register& all, const register_reader& at);

// The latest record of each decision, with the project's number and title.
std::vector<review_decision> decisions_in(
    const strategy_plan& plan, const plan_register& all, const register_reader& at);

}  // namespace sawt::planning
