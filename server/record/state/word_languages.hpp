// In a workshop with a language outside `languages()`, written responses follow the spelling of the workshop's
// languages unless the vote says otherwise. Other workshops count as in earlier releases. Pure.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include <string>
#include <vector>

namespace sawt {

// `item` is as in an agenda file, and may be malformed.
void default_word_languages(nlohmann::json& item, const std::vector<std::string>& workshop_languages);

}  // namespace sawt
