// Any language, by its BCP 47 tag: what CLDR says about it, and which texts and messages its readers get.
// Pure functions; safe on any thread.
#pragma once

#include <sawt/languages.hpp>
#include <sawt/text.hpp>

#include <nlohmann/json_fwd.hpp>

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sawt {

inline constexpr std::size_t language_tag_bytes_max = 35;
inline constexpr std::size_t workshop_languages_max = 8;

// The tag in its usual case and with hyphens: "zh-Hant-TW" for "ZH_hant_tw". Nothing if it is malformed.
std::optional<std::string> canonical_tag(std::string_view text);

struct locale_facts {
    std::string name;    // in the language itself; the tag if CLDR does not know it
    std::string script;  // "Arab"; "" if unknown
    bool is_right_to_left = false;
    std::string_view digits = "latn";  // the numbering system. Arabic uses "arab" only where a workshop asks for it
    number_style numbers;
    std::optional<language> catalogue;  // of the same language and script
};

// A tag that CLDR does not know gets Western numbers, and the direction of the script that it names.
locale_facts locale_of(std::string_view tag);

// The catalogue, complete or partial, that best suits a tag or an Accept-Language header; else the first.
language nearest_catalogue(std::string_view wish);

struct reader_language {
    std::string tag;                 // decides direction and numbers
    std::vector<std::string> texts;  // the keys under which to look for a workshop's text, best first
    std::vector<language> messages;  // the catalogues in which to look for a message; only the last is complete
};

// `wish` is a tag or an Accept-Language header. It chooses among the workshop's languages and the complete catalogues,
// or among all catalogues if `workshop_languages` is empty. The default is the first of those languages. Missing texts
// and messages come from the workshop's other languages, and then from English.
reader_language reader_of(std::string_view wish, std::span<const std::string> workshop_languages);

// The workshop's languages, and then English if one of them has no complete catalogue.
std::vector<std::string> document_languages(std::span<const std::string> workshop_languages);

// The catalogue of a reader's documents and explanations.
language wording_of(const reader_language& reader);

// The tag whose numbers and dates go with that wording: the reader's own if it is the same language.
std::string wording_tag(const reader_language& reader);

// The wording under the first of these keys that the text has; else its first.
std::string_view text_in(const local_text& text, std::span<const std::string> keys);

// The one of these languages that best suits `wish`, if any does.
std::optional<std::string> best_match(std::string_view wish, std::span<const std::string> offered);

// For pages: the facts of these languages and of their catalogues, by tag, without those of `languages()`.
nlohmann::json locales_json(std::span<const std::string> workshop_languages);

}  // namespace sawt
