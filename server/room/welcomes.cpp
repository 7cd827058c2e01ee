#include "server/room/welcomes.hpp"

#include "server/core/views.hpp"

#include <nlohmann/json.hpp>

namespace sawt::room {

using core::role;

const std::string& welcomes::common(role to, wording in, bool is_compact) {
    using enum core::welcome_scope;
    const auto scope = !is_compact ? with_past_items : core::sees_all(to) ? within_budget : current;
    std::string& text = common_[{to, in, is_compact}];
    if (text.empty()) text = core::common_welcome(of_, to, results_, in, scope);
    return text;
}

const std::string& welcomes::tag() {
    if (!tag_.empty()) return tag_;
    std::string seen;
    for (const auto& [it, round] : core::tallies_for(of_, role::voter))
        if (core::sees_results(role::voter, *it, *round))
            if (const auto shown = results_(*it, *round, core::picture::in_steps)) seen += shown->result;
    return tag_ = to_hex(sha256(seen)).substr(0, 12);
}

const std::string& welcomes::earlier(const item_state& it, wording in) {
    std::string& text = earlier_[{it.plan.id, in}];
    if (text.empty()) text = core::in_language(core::item_view(of_, it, role::voter), in).dump();
    return text;
}

void welcomes::after_act() {
    after_count();
    earlier_.clear();
}

// Phones that come by the thousand make no use of how many have joined; the others' pages show it.
void welcomes::after_join() {
    std::erase_if(common_, [](const auto& one) { return std::get<role>(one.first) != role::voter; });
}

}  // namespace sawt::room
