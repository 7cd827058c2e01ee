#include "server/core/question_frames.hpp"

#include "server/core/views.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>

namespace sawt::core {

namespace {

using disclosure::visible_question;

constexpr std::size_t listed_questions_max = 45;  // chosen: more than people scroll through during a talk
constexpr std::size_t page_questions_max = 200;

nlohmann::json question_view(const visible_question& one) {
    return {{"question", one.id}, {"text", one.text}, {"votes", one.votes}, {"state", to_text(one.state)}};
}

// Positions in `ranked`, in the order in which they get a place: the projected question, then two of the top for each
// of the newest, so that a new question can collect votes.
std::vector<std::size_t> by_priority(const std::vector<visible_question>& ranked, entry_number projected) {
    std::vector<std::size_t> newest, order;
    for (std::size_t i = 0; i < ranked.size(); ++i) {
        if (ranked[i].id == projected) order.push_back(i);
        if (ranked[i].state == question_state::approved) newest.push_back(i);
    }
    std::ranges::sort(newest, std::greater{}, [&](std::size_t i) { return ranked[i].id; });
    for (std::size_t i = 0; i < ranked.size(); ++i) {
        order.push_back(i);
        if (i % 2 == 1 && i / 2 < newest.size()) order.push_back(newest[i / 2]);
    }
    return order;
}

}  // namespace

std::string questions_frame(const visible_workshop& of) {
    const std::vector<visible_question> ranked = of.public_questions();
    std::map<std::size_t, std::string> listed;
    std::size_t bytes = 200;  // for the other members
    for (const std::size_t position : by_priority(ranked, of.projector().question)) {
        if (listed.contains(position)) continue;
        std::string view = question_view(ranked[position]).dump();
        bytes += view.size() + 1;
        if (listed.size() == listed_questions_max || bytes > questions_frame_bytes_max) break;
        listed.emplace(position, std::move(view));
    }
    std::string list = "[";
    for (const auto& [position, view] : listed) list.append(list.size() == 1 ? "" : ",").append(view);
    nlohmann::json frame{{"type", "questions"}, {"entry", of.last_entry()}, {"more", ranked.size() - listed.size()}};
    if (const auto pending = of.pending_questions()) frame["pending"] = *pending;
    return with_members(frame, {{"list", list + "]"}});
}

std::string asked_view(const disclosure::visible_voter& of, const std::string& author) {
    nlohmann::json list = nlohmann::json::array();
    for (const visible_question& one : of.asked(author)) {
        list.push_back(question_view(one));
        list.back().erase("votes");
    }
    return list.dump();
}

std::string questions_page(const visible_workshop& of, entry_number after) {
    nlohmann::json list = nlohmann::json::array();
    std::size_t more = 0;
    for (const visible_question& one : of.all_questions()) {
        if (one.id <= after) continue;
        if (list.size() < page_questions_max)
            list.push_back(question_view(one));
        else
            ++more;
    }
    return nlohmann::json{{"entry", of.last_entry()}, {"list", std::move(list)}, {"more", more}}.dump();
}

}  // namespace sawt::core
