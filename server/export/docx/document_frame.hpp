// What a Word file has around its text: styles, lists, the first page's letterhead, the numbers of the pages, and the
// parts that say which part is what. Pure.
#pragma once

#include "server/export/document_images.hpp"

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
    std::string logo_png;               // the file of the letterhead's own logo; "" for none
    std::vector<document_image> logos;  // those that logo_runs shows
    std::string accent;                 // six hexadecimal digits
};

// The logos as runs of a paragraph of the letterhead. A logo without its file is shown by its alternative text.
std::string logo_runs(const host_logo& logo, const std::vector<document_image>& logos, bool right_to_left);

std::vector<std::pair<std::string, std::string>> framed_document(const document_text& of);

}  // namespace sawt::exporting
