// The plan's approved versions and issued reports in the output of `sawt verify`, so that a reader can compare a
// document with the log. `proven` is the last entry that a trust anchor covers.
#pragma once

#include <sawt/workshop.hpp>

#include <nlohmann/json_fwd.hpp>

#include <ostream>

namespace sawt::cli {

void print_plan_issues(std::ostream& to, const workshop& state, entry_number proven);

// Adds `plan_versions` and `plan_reports`, each only if there are any.
void add_plan_issues(nlohmann::json& to, const workshop& state, entry_number proven);

}  // namespace sawt::cli
