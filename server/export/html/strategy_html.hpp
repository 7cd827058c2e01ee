// The action plan as HTML. Pure.
#pragma once

#include "server/export/content/strategy.hpp"
#include "server/export/html/report.hpp"

#include <string>
#include <string_view>

namespace sawt::exporting {

// As a part of an HTML page, from headings of the second level down.
std::string strategy_html(const strategy& of);

// The page that everybody may read once the strategy was on the wall. `font_faces` may name files of this server.
report strategy_page(const voice& in, const strategy& of, std::string_view font_faces);

// The same as a file that needs no server. `font_faces` and the logos hold their files.
report strategy_file(const voice& in, const strategy& of, std::string_view font_faces);

// The Word file's text and tables as a page, without its charts.
report document_preview(const voice& in, const strategy& of, std::string_view font_faces);

// For the header of a page.
std::string edition_html(const plan_edition& of);

}  // namespace sawt::exporting
