// Numbers as people read them: rounded half up to two decimals at most, separators and digits of the language, and the
// plural categories of CLDR. The pages write numbers by the same rules
// (web/shared/numbers.js).
#pragma once

#include <sawt/rational.hpp>

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sawt {

// The categories of CLDR, in its order.
enum class plural : std::uint8_t { zero, one, two, few, many, other };

// A decimal number before it has separators: ASCII digits, no sign. A value that is not 0 never comes out as 0: below a
// hundredth it keeps two significant digits.
struct decimal {
    std::string whole;
    std::string part;  // after the point, without zeros at the end
    bool negative = false;
};

decimal to_decimal(const rational& value);

// Rounded to at most `places` decimals.
decimal to_decimal(const rational& value, unsigned places);

// The fewest decimals, from 2 to 6, that tell these values apart from each other and from 0 as well as 6 do.
unsigned decimals_to_distinguish(std::vector<rational> values);

// A share of 1 in per cent, without decimals where that does not mislead: what is not exactly nothing, half or all
// never looks as if it were.
decimal to_percent(const rational& share);

// Shares of one base that stand side by side, in per cent, all with as many decimals: none, or one where whole numbers
// would mislead, that is where the scores make up the whole base and the rounded ones do not add up to 100, or where
// something would show as 0 or 100 that is not. They have more where different scores would look
// the same. What has no score, and every score of an empty base, is 0.
std::vector<decimal> to_percents(std::span<const std::optional<rational>> scores, const rational& base);

// What a percentage must not be confused with.
struct percent_context {
    std::span<const rational> others{};   // the shares that it is compared with, itself included
    std::optional<rational> threshold{};  // a share that must be exceeded or reached
};

// The fewest decimals, up to 4, with which different shares look different and none seems to be on the other side of
// the threshold.
unsigned percent_decimals(const percent_context& context);

// As above, with at least that many decimals.
decimal to_percent(const rational& share, const percent_context& context);
std::vector<decimal> to_percents(
    std::span<const std::optional<rational>> scores, const rational& base, const std::optional<rational>& threshold);

// How a language writes numbers.
struct number_style {
    std::string_view thousands;
    std::string_view point;
    std::string_view percent;  // after the number, with its space
    bool arabic_indic = false;
    std::string_view percent_before{};
    bool is_lakh = false;             // above a thousand, digits are grouped in twos: 15,00,000
    std::string_view zero{};          // the first of the language's ten digits; empty for ASCII
    bool groups_four_digits = false;  // 2,000 instead of 2000
};

// By the language's tag (locales.hpp). `arabic_indic_digits` is for Arabic only: others have the digits of CLDR.
number_style style_of(std::string_view language, bool arabic_indic_digits);

std::string written(const decimal& number, const number_style& style);

// ASCII digits of a text in the digits of the style.
std::string in_digits(std::string_view text, const number_style& style);

}  // namespace sawt
