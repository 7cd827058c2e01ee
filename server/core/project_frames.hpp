// Messages about working groups' sheets. Pure functions that return JSON text.
#pragma once

#include "server/disclosure/visible_voter.hpp"

#include <string>

namespace sawt::core {

// The `projects` message, for facilitators and organisers only: every project of a round with the table's own words
// and all edits, hidden text included. "" for other readers and other votes.
std::string projects_frame(const disclosure::visible_round& round);

// The `projects` messages of a welcome, as a list; "" if no working group has started.
std::string projects_frames(const disclosure::visible_workshop& of);

// The edits that the phones at a table need to show its sheet.
std::string table_edits(const disclosure::sheet_edits& edits);

// The `sheet` message, for the phones at a table; "" while its sheet is untouched.
std::string sheet_frame(const disclosure::visible_voter& of, const std::string& item, const std::string& table);

// What the organisers wrote in Plan is translated by its wording.
void add_workshop_translations(const disclosure::visible_workshop& of, plan_project& project);

// The plan as the projector draws it. While it shows the plan as adopted, that plan is the member `adopted`.
nlohmann::json projected_plan(const disclosure::visible_workshop& of);

}  // namespace sawt::core
