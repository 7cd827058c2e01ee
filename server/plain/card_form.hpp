// The page of the no-JavaScript client that asks for a voting card. Pure.
#pragma once

#include "server/plain/shell.hpp"

namespace sawt::plain_form {

inline constexpr std::size_t card_length = 16;

// The ASCII digits in what was typed in any numerals, or in the pasted URL of a card's QR code. Any number of them.
std::string card_digits(std::string_view typed);

// Why a card was not accepted, as HTML. `problem` is a welcome's `card_problem`, and may be empty.
std::string card_problem_text(const wording& say, std::string_view problem, std::size_t digits_typed);

struct card_form {
    std::string key;      // shows that the form is this voter's own
    std::string typed;    // stays in the field
    std::string problem;  // HTML, or empty
};

page card_page(const wording& say, const address& here, const card_form& form);

}  // namespace sawt::plain_form
