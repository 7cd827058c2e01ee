// What the writers of ballot files share. Candidates are written by number, from 1, so that no id needs escaping.
#pragma once

#include "server/formats/election.hpp"

#include <span>
#include <string_view>

namespace sawt::formats {

// With a space in place of each control character and line separator.
std::string single_line(std::string_view text);

std::string replaced(std::string text, std::string_view from, std::string_view to);

// How a format writes a ranking. `open_tie` and `close_tie` surround a tier of several candidates.
struct ranking_syntax {
    std::string_view better{}, equal{}, open_tie{}, close_tie{}, number_prefix{};
};

// Points follow their candidate after a slash.
std::string ranking_text(std::span<const preference> preferences, const ranking_syntax& syntax);

}  // namespace sawt::formats
