// A vote that needs a number of eligible voters and gives none takes the meeting's members, or the valid cards. Pure.
#pragma once

#include <sawt/agenda.hpp>

#include <nlohmann/json_fwd.hpp>

namespace sawt {

// `item` is as in an agenda file, and may be malformed.
bool has_quorum_without_eligible(const nlohmann::json& item);

// Gives `"eligible": "cards"` to such an item, and to one with a majority of all members, if the workshop has a number.
void default_eligible(nlohmann::json& item, const agenda& plan);

}  // namespace sawt
