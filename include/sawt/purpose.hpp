// What a vote is for. Headlines, order, colours and documents follow from it. Pure functions; safe on any thread.
#pragma once

#include <sawt/verdict.hpp>

namespace sawt {

enum class vote_purpose : std::uint8_t {
    poll,      // asks for opinions and adopts nothing
    motion,    // approves or rejects one proposal
    selection  // adopts some of its options: priorities, projects or people
};

vote_purpose purpose_of(const item& vote);

// Whether the adopted options are a strategy's objectives, judging by the item alone. role_of (role.hpp) also knows
// the votes around it.
bool sets_priorities(const item& vote);

// Whether screens and documents print the vote's check code. An anonymous poll has its code only where a log is
// verified.
bool shows_check_code(const item& vote);

// Whether outputs mark the option as adopted. The option against a motion never is, even if the decision lists it.
bool is_shown_as_adopted(const item& vote, const verdict& decided, std::string_view option);

}  // namespace sawt
