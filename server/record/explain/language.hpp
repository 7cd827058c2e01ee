// The words of one language, and how they become text. A template has places: `{a}` takes the argument `a`; `{n:vote}`
// takes the number `n` with the phrase `vote` in the plural form that goes with it; `{x:*}` takes it with the unit of
// the sentence, and as it is where there is none. `*.gen` is the genitive of a unit, where a language has one. Phrases
// write the number as `{n}`. The templates and phrases stand in the books of words (web/words), under `explain` and
// `phrases`.
#pragma once

#include "sentence.hpp"

#include <sawt/locales.hpp>

#include <array>
#include <initializer_list>
#include <span>

namespace sawt {

struct line {
    say what;
    std::string_view words;
};

struct phrase {
    std::string_view name;
    std::array<std::string_view, 6> forms;  // by `plural`
};

// What stands between the members of a list, and before the last one.
struct joint_words {
    std::string_view between, last;
};

struct book {
    std::span<const std::string_view> lines;  // by `say`
    std::span<const phrase> phrases;          // sorted by name
    std::string_view quote_open, quote_close;
    std::array<joint_words, 3> joints;  // by `enumeration::joint`
};

const book& book_of(language in);

// Texts in one language. Sentences that lack an argument come out empty, so that a result without a key loses a
// sentence and nothing else.
class speaker {
public:
    speaker(language in, bool arabic_indic_digits);

    // Names in the reader's language, within the sentences of `wording_of`.
    speaker(reader_language reader, bool arabic_indic_digits);

    std::string text(const sentence& what) const;
    std::string text(std::span<const sentence> all) const;  // one after another

private:
    bool write(std::string& into, const sentence& what) const;
    bool write(std::string& into, const sentence& what, std::string_view place) const;
    bool write(std::string& into, const enumeration& list) const;
    bool write_number(std::string& into, const decimal& number, std::string_view with_phrase) const;

    language in_;
    const book& words_;
    number_style numbers_;
    std::vector<std::string> text_keys_;
};

// Looked at while compiling: a sentence without a text in the books, or a text that no sentence has, is an error here.
consteval auto by_say(std::initializer_list<line> lines) {
    std::array<std::string_view, static_cast<std::size_t>(say::count)> all;
    for (const line& one : lines) all[static_cast<std::size_t>(one.what)] = one.words;
    for (const std::string_view words : all)
        if (words.empty()) throw "a member of `say` has no text under \"explain\" in web/words";
    return all;
}

}  // namespace sawt
