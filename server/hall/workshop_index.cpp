#include "server/hall/workshop_index.hpp"

#include "server/log/data_folder.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <fstream>

namespace sawt::hall {

namespace {

constexpr const char* index_file_name = "workshop-index";

}  // namespace

bool is_finished(const workshop& state) {
    const auto is_running = [](const vote_round& round) {
        return round.status == item_status::open || round.is_opening();
    };
    return state.voters() > 0 && std::ranges::none_of(state.items(), [&](const auto& it) {
        return std::ranges::any_of(it->rounds, is_running);
    });
}

workshop_index read_workshop_index(const std::filesystem::path& folder) {
    std::ifstream file(folder / index_file_name, std::ios::binary);
    workshop_index index;
    try {
        for (std::string line; std::getline(file, line);) {
            const auto row = nlohmann::json::parse(line);
            workshop_summary& one = index[row.at("code").get<std::string>()];
            row.at("last").get_to(one.last);
            row.at("agenda").get_to(one.agenda_digest);
            row.at("title").get_to(one.label.title.by_language);
            row.at("languages").get_to(one.label.languages);
            row.at("sample").get_to(one.label.sample);
            row.at("archived").get_to(one.label.archived);
            row.at("rehearsal_of").get_to(one.label.rehearsal_of);
            row.at("review_of").get_to(one.label.review_of);
            row.at("created").get_to(one.label.created_at);
            row.at("participants").get_to(one.label.activity.participants);
            row.at("held").get_to(one.label.activity.held_at);
            row.at("last_close").get_to(one.label.activity.last_close_at);
            row.at("has_waiting_vote").get_to(one.label.activity.has_waiting_vote);
            row.at("has_group_work").get_to(one.label.activity.has_group_work);
            const auto staff = row.at("projects").get<std::string>();
            one.projects =
                std::make_shared<const project_lists>(project_lists{staff, row.value("published_projects", staff)});
        }
    } catch (const nlohmann::json::exception&) {
        return {};
    }
    return index;
}

void write_workshop_index(const std::filesystem::path& folder, const workshop_index& index) {
    std::string lines;
    for (const auto& [code, one] : index) {
        const workshop_activity& activity = one.label.activity;
        nlohmann::json row{{"code", code}, {"last", one.last}, {"agenda", one.agenda_digest},
            {"title", one.label.title.by_language}, {"languages", one.label.languages}, {"sample", one.label.sample},
            {"archived", one.label.archived}, {"rehearsal_of", one.label.rehearsal_of},
            {"review_of", one.label.review_of}, {"created", one.label.created_at},
            {"participants", activity.participants}, {"held", activity.held_at}, {"last_close", activity.last_close_at},
            {"has_waiting_vote", activity.has_waiting_vote}, {"has_group_work", activity.has_group_work},
            {"projects", one.projects->staff}};
        if (one.projects->published != one.projects->staff) row["published_projects"] = one.projects->published;
        lines += row.dump() + "\n";
    }
    (void)log::write_private_file(folder / index_file_name, lines);
}

}  // namespace sawt::hall
