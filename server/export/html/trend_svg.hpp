// The charts of indicators as inline SVG. Pure.
#pragma once

#include "server/export/content/result_chart.hpp"

namespace sawt::exporting {

// "" if there are none.
std::string trends_html(const std::vector<trend_chart>& trends);

}  // namespace sawt::exporting
