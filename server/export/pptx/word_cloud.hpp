// Lays out a word cloud as centred rows of text, so that it stays editable and other fonts cannot make words overlap.
// Pure.
#pragma once

#include "server/export/content/slide_outline.hpp"
#include "server/export/pptx/slide_master.hpp"

#include <span>

namespace sawt::exporting::pptx {

inline constexpr int cloud_count_points = 12;  // of the number after each word

struct sized_word {
    std::size_t rank;  // its index in the list
    int points;
};

// From top to bottom. The most frequent words are largest and in the middle, and equal counts have equal sizes. The
// rarest words are left out if the box is too small for all of them.
std::vector<std::vector<sized_word>> cloud_rows(std::span<const content::cloud_word> words, const box& in);

}  // namespace sawt::exporting::pptx
