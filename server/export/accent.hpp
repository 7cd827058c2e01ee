// The colours of a document, derived from a workshop's accent colour. All are six hexadecimal digits without "#". Pure.
#pragma once

#include <string>
#include <string_view>

namespace sawt::exporting {

// The share of the accent in the darkest background that accent-coloured text stands on.
inline constexpr double accent_background_share = 0.1;

// "#rrggbb", darkened as far as needed for a WCAG contrast of 4.5:1 against the documents' light backgrounds.
std::string readable_accent(std::string_view accent);

// The same, or the default colour if `accent` is empty.
std::string document_accent(std::string_view accent);

// The colour mixed with white; `share` is from 0 (white) to 1.
std::string tinted(std::string_view colour, double share);

// The colour with a share, from 0 to 1, of the other one.
std::string blended(std::string_view colour, std::string_view other, double share);

// The colour of votes against and of low ratings: orange, or violet beside a warm accent. As in web/shared/accent.js.
std::string opposing_colour(std::string_view accent);

// Whether white text is easier to read on the colour than dark text.
bool is_dark(std::string_view colour);

}  // namespace sawt::exporting
