// Reads a project's status, spending and news from its row in the register. Pure functions.
#pragma once

#include "server/record/plan/reader.hpp"

namespace sawt::planning {

project_status read_status(const register_row& project, const register_reader& at);
std::optional<std::uint64_t> read_spent(const register_row& project, const register_reader& at);

// The day of the figure that read_spent gives; "" if there is none.
std::string last_spending_day(const register_row& project, const register_reader& at);

// Every status that was recorded, with its day, oldest first.
std::vector<std::pair<std::string, project_status>> read_statuses(
    const register_row& project, const register_reader& at);

// Both are oldest first. After its first step, the timeline has only those with news or another status.
std::vector<project_update> read_timeline(const register_row& project, const register_reader& at);
std::vector<spending_record> read_spending(const register_row& project, const register_reader& at);

}  // namespace sawt::planning
