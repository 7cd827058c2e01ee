// Users' text as an Excel file can hold it. Pure.
#pragma once

#include <string>
#include <string_view>

namespace sawt::hall {

// Characters that XML cannot hold are left out, and what is too long for a cell is cut.
std::string cell_text(std::string_view text);

// The same for the title of a document or chart, where _x0041_ is not an escape.
std::string title_text(std::string_view text);

}  // namespace sawt::hall
