#include "server/core/project_frames.hpp"

#include "server/core/frames.hpp"
#include "server/record/plan/project_list.hpp"
#include "server/record/state/project_progress.hpp"

#include <nlohmann/json.hpp>

namespace sawt::core {

namespace {

using nlohmann::json;

// `edit` is a project_edit or a sheet_edit.
void add_visible_edits(json& into, const auto& edit) {
    if (!edit.corrected.empty()) into["corrected"] = edit.corrected;
    if (!edit.hidden_answers.empty()) into["hidden"] = edit.hidden_answers;
    if (edit.is_hidden) into["hidden"] = true;
}

}  // namespace

std::string projects_frame(const visible_round& round) {
    const auto records = round.projects();
    if (!records) return {};
    json projects = json::object();
    for (const auto& [id, answers] : records->written) projects[id] = {{"base", 0}, {"written", answers}};
    for (const auto& [id, edit] : records->edits) {
        json& project = projects[id];
        project["base"] = edit.entry;
        project.emplace("written", json::object());
        if (!edit.translations.empty()) project["translations"] = edit.translations;
        if (!edit.timeline.empty()) project["timeline"] = timeline_json(edit.timeline);
        add_visible_edits(project, edit);
    }
    return json{{"type", "projects"}, {"item", round.item_id()}, {"round", round.number()},
        {"entry", round.last_entry()}, {"projects", std::move(projects)}}
        .dump();
}

std::string projects_frames(const visible_workshop& of) {
    std::string list;
    for (const visible_round& round : of.current_rounds(item_scope::all))
        if (const std::string one = round.status() == item_status::waiting ? "" : projects_frame(round); !one.empty())
            list.append(list.empty() ? "[" : ",").append(one);
    return list.empty() ? list : list + "]";
}

void add_workshop_translations(const visible_workshop& of, plan_project& project) {
    for (const auto& [field, member] : planning::text_answers)
        for (const auto& [language, text] : of.with_translations(planning::answer_text(project, field)).by_language)
            if (!language.empty()) project.translations[std::string(planning::rule_of(field).name)][language] = text;
}

json projected_plan(const visible_workshop& of) {
    const auto view_of = [&](const plan_query& query) {
        strategy_plan plan = of.plan(query);
        planning::for_each_project(plan, [&](plan_project& one) { add_workshop_translations(of, one); });
        return to_json(plan, false);
    };
    json view = view_of({});
    if (const stage_look* look = of.projector().look; look != nullptr && look->face == "adopted")
        view["adopted"] = view_of(of.adopted_query());
    return view;
}

std::string table_edits(const disclosure::sheet_edits& edits) {
    json projects = json::array();
    for (const disclosure::sheet_edit& edit : edits.all)
        add_visible_edits(projects[edit.position] = json::object(), edit);
    return json{{"seen", edits.last}, {"projects", std::move(projects)}}.dump();
}

std::string sheet_frame(const visible_voter& of, const std::string& item, const std::string& table) {
    const std::string mine = newest_ballot(of, item, voter_of_table(table));
    return mine.empty() ? mine : R"({"type":"sheet","item":")" + item + R"(","mine":)" + mine + "}";
}

}  // namespace sawt::core
