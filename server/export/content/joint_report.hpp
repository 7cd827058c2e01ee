// One progress report on the plans of several workshops. It adds nothing up across them. Pure.
#pragma once

#include "server/disclosure/visible_workshop.hpp"
#include "server/export/content/strategy.hpp"

namespace sawt::exporting {

// A report without plans, as of that day.
strategy empty_joint_report(const voice& in, const std::string& day);

// Adds a row and a summary of the plan as of `query.day`, unless the reader sees no plan. `in` has its translations.
void add_joint_plan(const voice& in, const disclosure::visible_workshop& of, const plan_query& query, strategy& report);

void add_unreadable_plan(const voice& in, const local_text& title, strategy& report);

}  // namespace sawt::exporting
