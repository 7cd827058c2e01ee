// What a Word file has around its text: styles, lists, the first page's letterhead, the numbers of the pages, and the
// parts that say which part is what. Pure.
#pragma once

#include <sawt/agenda.hpp>

#include <string>
#include <utility>
#include <vector>

namespace sawt::exporting {

struct document_text {
    std::string language;
    bool is_right_to_left = false;
    std::string title;       // of the file's properties, and at the foot of each page
    std::string letterhead;  // WordprocessingML, as the body: paragraphs and tables
    std::string body;
    std::string logo_png;  // the file that a logo_run in the letterhead shows; "" for none
};

// The logo as a run of a paragraph of the letterhead; "" where there is none.
std::string logo_run(const host_logo& logo);

std::vector<std::pair<std::string, std::string>> framed_document(const document_text& of);

}  // namespace sawt::exporting
