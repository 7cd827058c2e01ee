// The `status`, `news` and `spent` of `project` entries in stored logs: what became of a project. Pure functions.
#pragma once

#include <sawt/workshop.hpp>

#include <nlohmann/json_fwd.hpp>

namespace sawt {

// Whether a command's `set` has one of those members.
bool sets_progress(const nlohmann::json& set);

// Whether it has any other member.
bool edits_answers(const nlohmann::json& set);

// The refusal of those members for this project, if any.
std::optional<refusal> check_progress(const workshop& state, const item_state& it, const vote_round& round,
    const std::string& project, const nlohmann::json& set);

// Whether any project of the vote has a timeline. Project ids are positions, so such a vote takes no more ballots.
bool has_progress(const item_state& it);

nlohmann::json timeline_json(const std::vector<project_update>& timeline);

}  // namespace sawt
