#include "server/room/draft_collection.hpp"

#include "server/core/frames.hpp"

#include <nlohmann/json.hpp>

namespace sawt::room {

const vote_round* draft_collection::open_round(const std::string& item) const {
    const item_state* it = state_.find(item);
    return it != nullptr && !it->rounds.empty() && it->now().status == item_status::open ? &it->now() : nullptr;
}

void draft_collection::report(member_id who, const std::vector<std::string>& items) {
    for (auto& [item, holders] : holders_) holders.erase(who);
    for (const std::string& item : items)
        if (open_round(item) != nullptr) holders_[item].emplace(who, false);
    std::erase_if(holders_, [](const auto& one) { return one.second.empty(); });
}

bool draft_collection::delays_close(const std::string& item, std::int64_t now_ms) {
    if (open_round(item) == nullptr || (!holders_.contains(item) && !held_elsewhere_.contains(item))) return false;
    return now_ms < deadlines_.try_emplace(item, now_ms + wait_ms).first->second;
}

void draft_collection::ask_holders(
    std::int64_t now_ms, const std::function<bool(member_id, const std::string&)>& send) {
    std::erase_if(deadlines_, [&](const auto& one) { return now_ms >= one.second; });
    for (auto& [item, holders] : holders_) {
        const bool is_collected = deadlines_.contains(item) || collected_elsewhere_.contains(item);
        const vote_round* round = is_collected ? open_round(item) : nullptr;
        if (round == nullptr) continue;
        const std::string text = core::collect_frame(item, round->number);
        for (auto& [who, was_asked] : holders) was_asked = was_asked || send(who, text);
    }
}

std::string draft_collection::added_to(std::string presence) const {
    if (holders_.empty() && deadlines_.empty()) return presence;
    nlohmann::json told = presence.empty() ? nlohmann::json::object() : nlohmann::json::parse(presence);
    for (const auto& [item, holders] : holders_) told["drafts"].push_back(item);
    for (const auto& [item, deadline] : deadlines_) told["collects"].push_back(item);
    return told.dump();
}

void draft_collection::take_other_nodes(const std::vector<std::string>& presence) {
    held_elsewhere_.clear();
    collected_elsewhere_.clear();
    for (const std::string& text : presence) {
        const auto told = nlohmann::json::parse(text, nullptr, false);
        const auto read = [&](const char* name, std::set<std::string>& into) {
            if (!told.contains(name)) return;
            for (const nlohmann::json& item : told[name])
                if (item.is_string()) into.insert(item.get<std::string>());
        };
        read("drafts", held_elsewhere_);
        read("collects", collected_elsewhere_);
    }
}

}  // namespace sawt::room
