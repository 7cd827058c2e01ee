#include "server/room/welcomes.hpp"

#include "server/core/views.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt::room {

using core::role;

std::vector<std::string> welcomes::text_keys(const wording& in) const {
    return in.empty() ? std::vector<std::string>() : reader_of(in, of_.plan().languages).texts;
}

const std::string& welcomes::common(role to, const wording& in, bool is_compact, bool has_item_deltas) {
    using enum core::welcome_scope;
    const disclosure::audience reader = core::audience_of(to);
    const auto for_staff = has_item_deltas ? with_item_deltas : within_budget;
    const auto scope = is_compact && is_staff(reader) ? for_staff : current;
    std::string& text = common_[{to, in, scope}];
    if (text.empty()) text = core::common_welcome({of_, reader}, results_, text_keys(in), scope);
    return text;
}

const std::string& welcomes::tag() {
    if (!tag_.empty()) return tag_;
    std::string seen;
    const core::visible_workshop visible(of_, disclosure::audience::voter);
    for (const core::visible_round& round : visible.current_rounds(core::item_scope::current))
        if (const auto shown = round.listed_result(results_)) seen += shown->result;
    return tag_ = to_hex(sha256(seen)).substr(0, 12);
}

const std::string& welcomes::earlier(const core::visible_item& it, const wording& in) {
    std::string& text = earlier_[{it.id(), in}];
    if (text.empty()) text = core::in_language(core::item_view(it), text_keys(in)).dump();
    return text;
}

std::string welcomes::earlier_tallies(const std::vector<std::string>& items) {
    constexpr std::size_t bytes_budget = 32 * 1024;  // one more tally may add as much again
    const core::visible_workshop visible(of_, disclosure::audience::voter);
    std::string all;
    for (auto id = items.begin(); id != items.end() && all.size() < bytes_budget; ++id) {
        const auto it = visible.find(*id);
        const auto round = it && !it->is_current() ? it->history_round() : std::nullopt;
        if (!round || std::find(items.begin(), id, *id) != id) continue;
        std::string& text = earlier_tallies_[*id];
        if (text.empty()) text = core::tally_view(*round, results_);
        all.append(all.empty() ? "" : ",").append(text);
    }
    return all;
}

const std::string& welcomes::history(const wording& in) {
    std::string& text = history_[in];
    if (text.empty())
        text = core::in_language(core::history_view({of_, disclosure::audience::voter}), text_keys(in)).dump();
    return text;
}

void welcomes::after_act() {
    after_count();
    earlier_tallies_.clear();
    history_.clear();
    earlier_.clear();
}

// Phones that come by the thousand make no use of how many have joined; the others' pages show it.
void welcomes::after_join() {
    std::erase_if(common_, [](const auto& one) { return std::get<role>(one.first) != role::voter; });
}

}  // namespace sawt::room
