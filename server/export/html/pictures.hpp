// The charts of the report: a vote's chart model as inline SVG. They have no words of their own: labels and figures
// stand in the table beside them, where they wrap and can be read out, so every picture is hidden from screen readers.
// Right-to-left pictures grow from the right. Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"

#include <string>

namespace sawt::exporting {

// The bar in an option's line of the table; "" if it has none.
std::string row_picture(const voice& in, const chart_model& chart, const chart_row& row, const std::string& accent);

// A picture of all options together: the plane of a matrix, the money of a budget. "" for forms that have none.
std::string whole_picture(const voice& in, const decision& of, const std::string& accent);

}  // namespace sawt::exporting
