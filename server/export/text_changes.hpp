// Tells edits of a vote's texts from translations, among the changes that were made after people had voted. Pure.
#pragma once

#include <sawt/workshop.hpp>

#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sawt::exporting {

struct translation_changes {
    std::size_t texts = 0;  // titles and options that got a new or changed translation
    std::set<std::string> languages;
    std::vector<std::pair<std::string, std::string>> corrected;  // as voters could read it, and as it is now
};

struct text_changes {
    std::vector<amendment> edits;  // of the original wording; `before` and `after` have only that language
    translation_changes translations;
};

// `all` are the amendments of one round, in order. A text's original is its wording in the workshop's first language,
// or else its first wording.
text_changes text_changes_of(std::span<const amendment> all, std::string_view first_language);

}  // namespace sawt::exporting
