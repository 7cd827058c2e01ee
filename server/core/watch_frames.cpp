#include "server/core/watch_frames.hpp"

#include "server/core/project_frames.hpp"
#include "server/core/question_frames.hpp"

#include <sawt/plan.hpp>

#include <nlohmann/json.hpp>

namespace sawt::core {

namespace {

using nlohmann::json;

std::optional<visible_item> watched_item(const visible_workshop& of, const std::string& fixed) {
    if (!fixed.empty()) return of.find(fixed);
    const disclosure::projector_state stage = of.projector();
    const bool shows_item =
        stage.view == stage_view::item || stage.view == stage_view::groups || stage.view == stage_view::questions;
    return shows_item ? of.find(stage.item) : std::nullopt;
}

// Only the language and the theme follow the projector.
json fixed_stage(const visible_workshop& of, const std::string& fixed) {
    const json projected = stage_view_of(of);
    const auto item = of.find(fixed);
    const bool is_known = item.has_value();
    const json round = is_known && item->is_vote() ? json(item->current_round().number()) : json();
    json stage{{"view", is_known ? "item" : "join"}, {"item", is_known ? json(fixed) : json()}, {"round", round},
        {"qr", false}, {"frozen", projected["frozen"] == true && projected["item"] == fixed}};
    for (const char* member : {"lang", "theme"})
        if (projected.contains(member)) stage[member] = projected[member];
    return stage;
}

// A watcher cannot fetch the rest of a long result, so it gets a final one whole.
std::string watched_tally(const visible_round& round, const result_finder& results) {
    return tally_view(round, results, round.status() == item_status::closed ? extent::document : extent::message);
}

}  // namespace

std::string watch_scene(const visible_workshop& of, const std::string& fixed) {
    const auto it = watched_item(of, fixed);
    json view = head_view(of);
    view["items"] = it ? json::array({item_view(*it)}) : json::array();
    view["stage"] = fixed.empty() ? stage_view_of(of) : fixed_stage(of, fixed);
    json scene{{"workshop", std::move(view)}};
    if (!fixed.empty()) return scene.dump();
    const stage_view shown = of.projector().view;
    if (shown == stage_view::plan) scene["plan"] = projected_plan(of);
    const bool shows_questions = shown == stage_view::questions || (it && it->content().questions != 0);
    return with_members(scene, {{"questions", shows_questions ? questions_frame(of) : ""}});
}

watch_updates watch_updates_of(
    const visible_workshop& of, const std::string& fixed, const presence& here, const result_finder& results) {
    watch_updates updates{room_frame(of, here), {}};
    if (!fixed.empty() && of.projector().item != fixed) {
        json room = json::parse(updates.room);
        room.erase("item");
        room["voted"] = 0;
        updates.room = room.dump();
    }
    if (const auto it = watched_item(of, fixed))
        for (const visible_round& round : it->current_rounds())
            updates.tallies[round.number()] = watched_tally(round, results);
    return updates;
}

std::string watch_welcome(
    std::string_view scene, const watch_updates& updates, entry_number entry, std::int64_t now_ms) {
    std::string tallies = "[";
    for (const auto& [round, tally] : updates.tallies) tallies.append(tallies.size() == 1 ? "" : ",").append(tally);
    std::string text = with_members({{"type", "welcome"}, {"role", "watcher"}, {"now", now_ms}, {"entry", entry}},
        {{"room", updates.room}, {"tallies", tallies + "]"}});
    text.back() = ',';
    return text.append(scene.substr(1));
}

std::string revealed_view(const visible_workshop& of, const result_finder& results) {
    json view = head_view(of);
    view["items"] = json::array();
    std::string tallies = "[";
    for (const visible_item& it : of.items()) {
        if (!it.history_round()) continue;
        view["items"].push_back(item_view(it));
        for (const visible_round& round : it.current_rounds())
            tallies.append(tallies.size() == 1 ? "" : ",").append(watched_tally(round, results));
    }
    return with_members(
        {{"workshop", std::move(view)}, {"plan", to_json(of.plan(), false)}}, {{"tallies", tallies + "]"}});
}

}  // namespace sawt::core
