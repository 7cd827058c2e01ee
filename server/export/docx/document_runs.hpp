// Text of mixed direction in a Word file. Word takes the direction from each run's properties, so a run must not hold
// letters of both directions. Pure functions.
#pragma once

#include "server/export/text_direction.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sawt::exporting {

bool has_letters(std::string_view text);

// A sentence's own words, and the names that stood between isolates. No piece has a character that changes direction.
struct text_piece {
    std::string text;
    bool is_name = false;
};
std::vector<text_piece> text_pieces(std::string_view text);

// The direction of the first letter outside the names, if there is one.
std::optional<bool> own_direction(std::string_view text);

// A name as it is written in a paragraph of this direction. Office has no isolates, but an embedding between two marks
// of the paragraph's direction has the same effect. A name of that direction, and a plain number, need neither.
std::string embedded(const std::string& name, bool right_to_left);

// The runs of one paragraph, each with the properties in `format`. A name between isolates keeps its own direction.
std::string text_runs(std::string_view text, bool right_to_left, std::string_view format);

}  // namespace sawt::exporting
