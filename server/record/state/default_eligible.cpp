#include "server/record/state/default_eligible.hpp"

#include <nlohmann/json.hpp>

namespace sawt {

bool has_quorum_without_eligible(const nlohmann::json& item) {
    const auto params = item.find("params");
    if (params == item.end()) return false;
    const auto is_set = [&](const char* name) { return params->contains(name) && !params->at(name).is_null(); };
    return is_set("quorum") && !is_set("eligible");
}

void default_eligible_to_cards(nlohmann::json& item) {
    if (has_quorum_without_eligible(item)) item["params"]["eligible"] = "cards";
}

}  // namespace sawt
