// Keeps a number question's total and mean from the room and the public when its count has marked them as sensitive.
// docs/withheld-content.md has the rule. Pure functions.
#pragma once

#include "server/disclosure/audience.hpp"

#include <sawt/plan.hpp>
#include <sawt/workshop.hpp>

namespace sawt::disclosure {

// In both functions, `shown` must come from shown_content.
bool has_sensitive_sums(const item& vote, const round_result& shown);
round_result without_sensitive_sums(const item& vote, round_result shown);

// Marks each baseline that is close to a sensitive total, and removes it unless the reader is staff.
void withhold_sensitive_baselines(const workshop& state, strategy_plan& plan, audience reader);

}  // namespace sawt::disclosure
