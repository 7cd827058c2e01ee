// The languages that have a message catalogue (web/words). A workshop can be in any other too; see locales.hpp.
#pragma once

#include <sawt/numbers.hpp>

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

namespace sawt {

// One of `catalogues()`, by its place there. `language{}` is the first, for readers of none of them.
enum class language : std::uint8_t {};

struct language_facts {
    std::string_view code;  // "ar"
    bool is_right_to_left = false;
    number_style numbers;
    bool takes_arabic_indic = false;  // where a workshop asks for these digits
    std::string_view plural_forms;    // read by `plural_of`
    bool is_partial = false;          // it lacks a message of the phone or the projector
    bool has_documents = false;       // documents and explanations can be worded in it
};

// Those whose catalogues are complete. The functions below that take or give codes know only these.
std::span<const language_facts> languages();

// `languages()`, followed by those that have no messages for the console.
std::span<const language_facts> catalogues();
bool is_complete(language one);

const language_facts& facts_of(language one);
std::vector<std::string_view> language_codes();

// By its exact code.
std::optional<language> find_language(std::string_view code);

// What a reader likes best, who asks with a code ("en-GB") or as browsers do ("de, fr;q=0.7, en;q=0.3"): French, in
// that case.
language wanted_language(std::string_view wish);

// The category that the language gives to a number as it is shown; `zero` for none at all, which texts may have a form
// for in any language.
plural plural_of(const decimal& shown, language in);

}  // namespace sawt
