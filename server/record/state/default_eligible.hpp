// A vote that needs a number of eligible voters and gives none takes the meeting's members, or the valid cards. Pure.
#pragma once

#include <sawt/agenda.hpp>

#include <nlohmann/json_fwd.hpp>

namespace sawt {

// Gives `"eligible": "cards"` to an item with a quorum or a majority of all members, if the workshop has a number.
// `item` is as in an agenda file, and may be malformed.
void default_eligible(nlohmann::json& item, const agenda& plan);

}  // namespace sawt
