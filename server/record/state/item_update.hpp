// The command `update`, which brings a vote in line with the result that it was made from. Unlike `replace`, it keeps
// what people have submitted. Pure functions.
#pragma once

#include <sawt/workshop.hpp>

namespace sawt {

// The vote as the command would leave it.
std::variant<item, agenda_problem> updated_item(const act& command, const item& vote);

// Only working groups can get other options this way, and a group that has written something must stay.
std::optional<refusal> check_updated_options(const item_state& it, const item& wanted);

}  // namespace sawt
