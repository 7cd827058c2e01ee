#include "word_languages.hpp"

#include <sawt/languages.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt {

void default_word_languages(nlohmann::json& item, const std::vector<std::string>& workshop_languages) {
    if (!item.contains("method") || item["method"] != "words") return;
    if (std::all_of(workshop_languages.begin(), workshop_languages.end(),
            [](const std::string& tag) { return find_language(tag).has_value(); }))
        return;
    nlohmann::json& params = item["params"];
    if ((params.is_null() || params.is_object()) && params["languages"].is_null())
        params["languages"] = workshop_languages;
}

}  // namespace sawt
