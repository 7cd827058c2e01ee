#include "server/record/state/default_eligible.hpp"

#include <nlohmann/json.hpp>

namespace sawt {

void default_eligible(nlohmann::json& item, const agenda& plan) {
    const bool has_number = plan.rules.cards || (plan.meeting && plan.meeting->members);
    const auto given = item.find("params");
    if (!has_number || given == item.end() || !given->is_object()) return;
    const bool needs_number = !given->value("quorum", nlohmann::json()).is_null() ||
        given->value("majority_of", nlohmann::json()) == "members";
    if (needs_number && (*given)["eligible"].is_null()) (*given)["eligible"] = "cards";
}

}  // namespace sawt
