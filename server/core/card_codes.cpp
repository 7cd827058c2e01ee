// The digits that are printed on voting cards.
#include "server/core/identity.hpp"

#include <sawt/cards.hpp>

#include <algorithm>
#include <charconv>

namespace sawt::core {

namespace {

constexpr std::size_t card_number_digits = 4, card_secret_digits = 12;

// The last `width` decimal digits, with leading zeros.
std::string last_digits(std::uint64_t value, std::size_t width) {
    std::string digits(width, '0');
    for (std::size_t at = width; at-- > 0; value /= 10) digits[at] = static_cast<char>('0' + value % 10);
    return digits;
}

}  // namespace

std::string identity::card_code(std::uint32_t number, std::uint32_t generation) const {
    const std::string prefix = last_digits(number, card_number_digits);
    const auto digest = mac("card", {prefix, std::to_string(generation)});
    std::uint64_t secret = 0;
    for (std::size_t i = 0; i < sizeof secret; ++i) secret = secret << 8U | digest[i];
    return prefix + last_digits(secret, card_secret_digits);
}

std::optional<card_id> identity::read_card(std::string_view code) const {
    if (code.size() != card_number_digits + card_secret_digits) return std::nullopt;
    std::uint32_t number = 0;
    std::from_chars(code.data(), code.data() + card_number_digits, number);
    if (number == 0 || number > cards_max) return std::nullopt;
    for (std::uint32_t generation = 1; generation <= card_generations_max; ++generation)
        if (same_key(code, card_code(number, generation))) return card_id{number, generation};
    return std::nullopt;
}

std::string identity::tablet_token(std::string_view card) const {
    if (!read_card(card)) return {};
    std::array<unsigned char, 16> secret{};
    std::copy_n(mac("card-token", {card}).begin(), secret.size(), secret.begin());
    return make_token(secret, true);
}

}  // namespace sawt::core
