// Text of mixed direction in a Word file. Word takes the direction from each run's properties, so a run must not hold
// letters of both directions. Pure functions.
#pragma once

#include <string>
#include <string_view>

namespace sawt::exporting {

// By the first letter. Text without letters, such as a number, runs from left to right.
bool runs_right_to_left(std::string_view text);

// The runs of one paragraph, each with the properties in `format`. A name between isolates keeps its own direction.
std::string text_runs(std::string_view text, bool right_to_left, std::string_view format);

}  // namespace sawt::exporting
