#include "server/core/project_frames.hpp"

#include "server/core/frames.hpp"
#include "server/record/state/project_editing.hpp"
#include "server/record/state/project_progress.hpp"

#include <sawt/content.hpp>

#include <nlohmann/json.hpp>

namespace sawt::core {

namespace {

using nlohmann::json;

void add_visible_edits(json& into, const project_edit& edit) {
    if (!edit.corrected.empty()) into["corrected"] = edit.corrected;
    if (!edit.hidden_answers.empty()) into["hidden"] = edit.hidden_answers;
    if (edit.is_hidden) into["hidden"] = true;
}

}  // namespace

std::string projects_frame(const workshop& of, const item_state& it, const vote_round& round) {
    json projects = json::object();
    for (const auto& [id, answers] : written_projects(round)) projects[id] = {{"base", 0}, {"written", answers}};
    for (const auto& [id, edit] : round.edits) {
        json& project = projects[id];
        project["base"] = edit.entry;
        project.emplace("written", json::object());
        if (!edit.translations.empty()) project["translations"] = edit.translations;
        if (!edit.timeline.empty()) project["timeline"] = timeline_json(edit.timeline);
        add_visible_edits(project, edit);
    }
    return json{{"type", "projects"}, {"item", it.plan.id}, {"round", round.number}, {"entry", of.last()},
        {"projects", std::move(projects)}}
        .dump();
}

std::string projects_frames(const workshop& of) {
    std::string list;
    for (const auto& it : of.items())
        for (const vote_round& round : it->rounds)
            if (is_by_tables(it->plan) && round.status != item_status::waiting)
                list.append(list.empty() ? "[" : ",").append(projects_frame(of, *it, round));
    return list.empty() ? list : list + "]";
}

std::string table_edits(const vote_round& round, const std::string& table) {
    const entry_number seen = last_edit_of_table(round, table);
    if (seen == 0) return {};
    json projects = json::array();
    for (const auto& [id, edit] : round.edits) {
        if (table_of_project(id) != table) continue;
        json& project = projects[static_cast<std::size_t>(id.back() - '1')] = json::object();
        add_visible_edits(project, edit);
    }
    return json{{"seen", seen}, {"projects", std::move(projects)}}.dump();
}

std::string sheet_frame(const workshop& of, const item_state& it, const std::string& table) {
    const std::string mine = newest_ballot(of, it.plan.id, voter_of_table(table));
    return mine.empty() ? mine : R"({"type":"sheet","item":")" + it.plan.id + R"(","mine":)" + mine + "}";
}

}  // namespace sawt::core
