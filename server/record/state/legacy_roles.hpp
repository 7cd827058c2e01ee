// Every guess about what an item is for. They apply only where a log or an agenda file records no role, and where a
// phone sent no project ids. Changing one changes the plan of existing workshops. Pure functions.
#pragma once

#include <sawt/workshop.hpp>

#include <cstddef>
#include <span>

namespace sawt::legacy {

// Words a choice between Yes and No as a motion.
void assume_motion(item& vote);

void assume_prompts(swot_board& board);

item_role assumed_role(const workshop& state, const item_state& vote);

struct priorities_candidate {
    const item_state* vote;
    std::size_t adopted;
};

// Of several votes that look like votes on priorities, the one that is: one that says so before one that does not, then
// the one that adopted most, then the first. Null if there is none.
const item_state* likeliest_priorities(std::span<const priorities_candidate> all);

// Whether a working group that rewrote a project after the vote on it still means the same project.
bool is_same_project(const project_answers& voted_on, const project_answers& now);

}  // namespace sawt::legacy
