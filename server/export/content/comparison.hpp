// One workshop's results and plan, for the comparison of workshops and the console's translations. Pure.
#pragma once

#include <sawt/workshop.hpp>

#include <string>

namespace sawt::exporting {

// A JSON object with the workshop, the tallies of all rounds and the plan, as an organiser sees them.
std::string comparison_json(const workshop& of);

}  // namespace sawt::exporting
