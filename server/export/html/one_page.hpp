// The result of a workshop's only vote as one A4 page: the question, the outcome, its chart and its notices. Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"

#include <string>

namespace sawt::exporting {

struct one_page {
    std::string style;  // follows `report_style`
    std::string body;
};

// The text is as large as fits on the page. A result that would need unreadably small text takes more pages.
one_page one_page_of(const voice& in, const minutes& told, const decision& vote);

}  // namespace sawt::exporting
