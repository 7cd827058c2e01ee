// In a workshop with voting cards, a quorum is a share of the valid cards unless the vote says otherwise. Pure.
#pragma once

#include <nlohmann/json_fwd.hpp>

namespace sawt {

// `item` is as in an agenda file, and may be malformed.
bool has_quorum_without_eligible(const nlohmann::json& item);

// Gives such an item `"eligible": "cards"`, and leaves any other as it is.
void default_eligible_to_cards(nlohmann::json& item);

}  // namespace sawt
