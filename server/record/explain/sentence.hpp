// What is to be said, before it has a language. A sentence names one of the things that can be said and brings what
// belongs into it: exact numbers, shares, names, lists. Facts make sentences (telling.hpp), each language has the words
// for all of them (language.hpp).
#pragma once

#include <sawt/rational.hpp>
#include <sawt/text.hpp>

#include <cstdint>
#include <variant>
#include <vector>

namespace sawt {

// What can be said: the keys of the section `explain` in the books of words (web/words), from which this list is made.
enum class say : std::uint8_t {
#include "sentences.inc"
    count
};

struct percent {
    rational of_one;
    std::vector<rational> others{};  // as in percent_context
    std::optional<rational> threshold{};
};

struct sentence;

// `any` joins with "or"; a `series` has commas only. A long list ends in how many more there are.
struct enumeration {
    enum class joint : std::uint8_t { all, any, series } by = joint::all;
    std::vector<sentence> of;
    std::size_t omitted = 0;  // members after those in `of`, which are only counted

    static constexpr std::size_t listed_max = 5;  // a longer list names only its first three
};

struct argument;

// Its members are defined below, where an argument is known: the two hold each other.
struct sentence {
    sentence(say what);
    sentence(say what, std::vector<argument> with, std::string_view unit = {});
    sentence(const sentence&);
    sentence(sentence&&) noexcept;
    sentence& operator=(const sentence&);
    sentence& operator=(sentence&&) noexcept;
    ~sentence();

    say what;
    std::vector<argument> with;
    std::string_view unit;  // the noun of scores, a phrase of the languages; none: a bare number
};

// A local_text is a name: quoted, isolated and shortened.
struct argument {
    std::string_view name;
    std::variant<rational, percent, local_text, enumeration> is;
};

inline sentence::sentence(say says) : what(says) {}
inline sentence::sentence(say says, std::vector<argument> arguments, std::string_view noun)
    : what(says), with(std::move(arguments)), unit(noun) {}
inline sentence::sentence(const sentence&) = default;
inline sentence::sentence(sentence&&) noexcept = default;
inline sentence& sentence::operator=(const sentence&) = default;
inline sentence& sentence::operator=(sentence&&) noexcept = default;
inline sentence::~sentence() = default;

}  // namespace sawt
