// Tells a corrected spelling from another wording. Pure functions.
#pragma once

#include <string_view>

namespace sawt {

// Whether a word of at least four letters has one letter added, dropped or replaced, or two swapped.
bool is_typo_of(std::string_view before, std::string_view after);

// Whether each word is the same apart from capitals, punctuation and one typo. Numbers must be identical, and so must
// text in scripts where a character is a word.
bool differs_only_in_spelling(std::string_view before, std::string_view after);

}  // namespace sawt
