// What a Word file has around its text: styles, lists, the cover's logos and the page numbers. Pure.
#pragma once

#include "server/export/ooxml/package.hpp"
#include "server/export/content/strategy.hpp"

#include <string>

namespace sawt::exporting {

inline constexpr int word_text_width = 9638;  // twentieths of a point between the margins

// Completes the file. `body` is WordprocessingML, and `links` are the relationships that it uses.
ooxml::package framed_document(const voice& in, const strategy& of, const std::string& body, ooxml::relationships links,
    ooxml::package_writer files);

}  // namespace sawt::exporting
