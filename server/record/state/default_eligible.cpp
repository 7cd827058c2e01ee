#include "server/record/state/default_eligible.hpp"

#include <nlohmann/json.hpp>

namespace sawt {

bool has_quorum_without_eligible(const nlohmann::json& item) {
    const auto params = item.find("params");
    if (params == item.end()) return false;
    const auto is_set = [&](const char* name) { return params->contains(name) && !params->at(name).is_null(); };
    return is_set("quorum") && !is_set("eligible");
}

void default_eligible(nlohmann::json& item, const agenda& plan) {
    const bool has_number = plan.rules.cards || (plan.meeting && plan.meeting->members);
    const auto given = item.find("params");
    if (!has_number || given == item.end() || !given->is_object()) return;
    const bool needs_number =
        has_quorum_without_eligible(item) || given->value("majority_of", nlohmann::json()) == "members";
    if (needs_number && (*given)["eligible"].is_null()) (*given)["eligible"] = "cards";
}

}  // namespace sawt
