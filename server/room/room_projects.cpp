// Keeps the console's project grid, and the phones at each table, up to date with the working groups' sheets.
#include "server/core/project_frames.hpp"
#include "server/room/room.hpp"

namespace sawt::room {

void room::tell_projects(const item_state& it, const vote_round& round) {
    const auto text = std::make_shared<const std::string>(core::projects_frame(state_, it, round));
    const std::string subject = "projects/" + it.plan.id + "/" + std::to_string(round.number);
    for (const core::role to : {core::role::facilitator, core::role::organiser}) out_.broadcast(to, subject, text);
}

// Phones that poll get the sheet with their next welcome.
void room::tell_table(const event& what, const applied& did) {
    const auto* cast = did.counted_item.empty() ? nullptr : std::get_if<ballot_cast>(&what);
    const auto* command = did.done == deed::project ? std::get_if<act>(&what) : nullptr;
    if (command == nullptr && (cast == nullptr || !cast->voter.starts_with("table-"))) return;
    const item_state& it = *state_.find(cast != nullptr ? cast->item : command->item);
    if (!is_by_tables(it.plan)) return;
    const std::string table = cast != nullptr ? cast->voter.substr(voter_of_table("").size())
                                              : table_of_project(command->option.value_or(""));
    const std::string text = core::sheet_frame(state_, it, table);
    if (text.empty()) return;
    for (const auto& [id, who] : members_)
        if (who.table != nullptr && *who.table == table && !who.polls && !who.visiting) out_.reply(id, text);
}

}  // namespace sawt::room
