// How the state machine checks and applies the `project` command, and how a working group's own writing affects it.
// Pure functions.
#pragma once

#include <sawt/workshop.hpp>

#include <optional>
#include <string>

namespace sawt {

// Why the command is refused; nothing if it can be applied.
std::optional<refusal> check_project_edit(const act& command, const item_state& it, const workshop& state);

// The command must have passed check_project_edit. Its status, spending and news go to the plan's register instead.
void apply_project_edit(const act& command, entry_number entry, item_state& it);

// The entry of the newest `project` command on any project of the table, or 0.
entry_number last_edit_of_table(const vote_round& round, const std::string& table);

// Call before a table's ballot is stored. An answer that the table rewrites, knowing of the facilitator's edits,
// replaces its correction and translations.
void drop_rewritten_edits(vote_round& round, const ballot_cast& cast);

// Records the projects that the options of `vote` come from. An option that `previous` had in the same wording keeps
// its earlier record.
std::map<std::string, carried_project> carried_projects(
    const workshop& state, const item& vote, const item_state* previous, entry_number entry);

// The key of a project in item_state::carried.
std::string carried_key(const option_source& from, const std::string& project);

// The id that the working group's newest ballot gives the project at this place, such as "3-1", if it gives one.
std::optional<std::uint64_t> stated_project_id(const vote_round& round, const std::string& project);

}  // namespace sawt
