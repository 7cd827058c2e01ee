#include "server/record/counting/majority_rule.hpp"

#include "server/record/counting/params.hpp"

#include <nlohmann/json.hpp>

namespace sawt {

bool majority_rule::passes(const rational& score, const rational& total) const {
    return score > 0 && (is_inclusive ? score >= limit(total) : score > limit(total));
}

majority_rule read_majority(const nlohmann::json* given) {
    const params from(given);
    majority_rule rule{from.share("majority"), from.one_of("majority_rule", {"more_than", "at_least"}) == "at_least"};
    const std::string_view base = from.one_of("majority_of", {"cast", "present", "members"});
    if (base != "cast") rule.base = base == "present" ? majority_base::present : majority_base::members;
    for (const char* name : {"majority_rule", "majority_of"})
        if (!rule.share && from.find(name) != nullptr) params::refuse(name, "needs params.majority");
    if (rule.base == majority_base::members && from.find("eligible") == nullptr)
        params::refuse("majority_of", "needs the number of members: meeting.members or params.eligible");
    const nlohmann::json *weights = from.find("group_weights"), *mode = from.find("group_mode");
    const bool is_weighted = (weights != nullptr && !weights->empty()) || (mode != nullptr && *mode == "share");
    if (rule.base != majority_base::cast && is_weighted)
        params::refuse("majority_of", "counts people, so the vote cannot have group weights");
    return rule;
}

majority_rule majority_in(const std::string& accepted) {
    if (accepted.find(R"("majority")") == std::string::npos) return {};
    const auto given = nlohmann::json::parse(accepted);
    return read_majority(&given);
}

}  // namespace sawt
