// Messages about working groups' sheets. Pure functions that return JSON text.
#pragma once

#include <sawt/workshop.hpp>

#include <string>

namespace sawt::core {

// The `projects` message, for facilitators and organisers only: every project of a round with the table's own words
// and all edits, hidden text included.
std::string projects_frame(const workshop& of, const item_state& it, const vote_round& round);

// The `projects` messages of a welcome, as a list; "" if no working group has started.
std::string projects_frames(const workshop& of);

// The edits that the phones at a table need to show its sheet; "" if there are none.
std::string table_edits(const vote_round& round, const std::string& table);

// The `sheet` message, for the phones at a table; "" while its sheet is untouched.
std::string sheet_frame(const workshop& of, const item_state& it, const std::string& table);

}  // namespace sawt::core
