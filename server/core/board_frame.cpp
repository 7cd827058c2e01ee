#include "server/core/board_frame.hpp"

#include <nlohmann/json.hpp>

#include <span>

namespace sawt::core {

namespace {

nlohmann::json board_idea_view(const disclosure::board_idea& one) {
    nlohmann::json view{{"term", one.term}, {"text", one.text}, {"count", one.count}};
    if (one.flip_chart > 0) view["flip_chart"] = one.flip_chart;
    if (!one.categories.empty()) view["categories"] = one.categories;
    if (!one.topic.empty()) view["topic"] = one.topic;
    return view;
}

nlohmann::json board_topics_view(const std::vector<disclosure::board_topic>& topics) {
    nlohmann::json all = nlohmann::json::array();
    for (const disclosure::board_topic& one : topics) {
        nlohmann::json& view = all.emplace_back();
        view["id"] = one.id;
        if (!one.title.empty()) view["title"] = one.title;
        if (!one.category.empty()) view["category"] = one.category;
        if (!one.first.empty()) view["first"] = one.first;
    }
    return all;
}

}  // namespace

std::string board_frame(const std::string& item_id, round_number round, entry_number last_entry,
    const disclosure::idea_board& now, const disclosure::idea_board* before) {
    nlohmann::json view{{"type", "board"}, {"item", item_id}, {"round", round}, {"entry", last_entry}};
    if (before == nullptr) view["whole"] = true;
    if (before == nullptr || before->topics != now.topics) view["topics"] = board_topics_view(now.topics);
    if (now.untold > 0) view["untold"] = now.untold;
    std::span<const disclosure::board_idea> known;
    if (before != nullptr) known = before->ideas;
    auto old = known.begin();
    for (const disclosure::board_idea& one : now.ideas) {
        for (; old != known.end() && old->term < one.term; ++old) view["gone"].push_back(old->term);
        const bool is_known = old != known.end() && old->term == one.term;
        if (!is_known || *old != one) view["ideas"].push_back(board_idea_view(one));
        if (is_known) ++old;
    }
    for (; old != known.end(); ++old) view["gone"].push_back(old->term);
    return view.dump();
}

}  // namespace sawt::core
