// What a Word file has around its text: styles, lists, the cover's logos and the page numbers. Pure.
#pragma once

#include "server/export/ooxml/package.hpp"
#include "server/export/content/strategy.hpp"

#include <string>
#include <vector>

namespace sawt::exporting {

inline constexpr int word_text_width = 9638;  // twentieths of a point between the margins

inline constexpr int word_landscape_width = 14570;

struct word_section {
    std::string body;  // WordprocessingML
    bool is_landscape = false;
};

// Completes the file. `links` are the relationships that its sections use.
ooxml::package framed_document(const voice& in, const strategy& of, const std::vector<word_section>& sections,
    ooxml::relationships links, ooxml::package_writer files);

}  // namespace sawt::exporting
