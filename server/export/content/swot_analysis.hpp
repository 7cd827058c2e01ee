// One SWOT analysis for the strategy: the prepared lines and the participants' ideas together, by category. Pure.
#pragma once

#include "server/export/content/category_board.hpp"

#include <string>

namespace sawt::exporting {

struct swot_analysis {
    category_board board;  // without fields if there are no findings; a template's prompts are none
    std::string source;    // where its points come from, and what their numbers mean
};

swot_analysis swot_analysis_of(const voice& in, const minutes& told);

}  // namespace sawt::exporting
