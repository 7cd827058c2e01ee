// What the comparison of workshops needs of one workshop, for a page without the WebAssembly library. Pure.
#pragma once

#include <sawt/workshop.hpp>

#include <string>

namespace sawt::exporting {

// A JSON object with the workshop, the tallies of all rounds and the plan, as an organiser sees them.
std::string comparison_json(const workshop& of);

}  // namespace sawt::exporting
