// Text made fit for HTML. What people wrote goes through here and nowhere else. Pure.
#pragma once

#include <string>
#include <string_view>

namespace sawt::exporting {

// Without what XML cannot hold: control characters go, and for the two that are no characters at all (U+FFFE, U+FFFF)
// and for bytes that are no text stands the mark of one that was lost. Whatever becomes a workbook or a document has
// it. A letter keeps at most six combining marks.
std::string fit_for_xml(std::string_view text);

// Fit for content and for attributes in double quotes; control characters that HTML does not know are left out.
std::string escaped(std::string_view text);

// In an element of its own direction, so that a name of another script lends its direction to nobody.
std::string bdi(std::string_view text);

// A name as it stands in a sentence: between directional isolates, so that it turns nothing around it.
std::string isolated(std::string text);

// A sentence in which names stand between directional isolates: each becomes such an element, since many programs that
// open a page show the isolates themselves as boxes.
std::string prose(std::string_view text);

// For a program that has no use for isolates at all.
std::string without_isolates(std::string text);

// What people wrote, without characters that turn the direction of all that follows.
std::string without_directions(std::string text);

// For a string in a workbook (ECMA-376, ST_Xstring), where _xHHHH_ stands for a character unless it is escaped.
std::string with_workbook_escapes(std::string text);

// For a spreadsheet cell: without NUL, and without characters that change the direction of the text after them.
std::string without_overrides(std::string text);

}  // namespace sawt::exporting
