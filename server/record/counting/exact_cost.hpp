// A project's cost as an amount instead of the letter of a range. Pure.
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string_view>

namespace sawt {

// 35000 for "35000". Nothing unless the answer is 1 to 12 digits without a leading zero, or "0".
inline std::optional<std::uint64_t> exact_cost(std::string_view answer) {
    constexpr std::size_t digits_max = 12;  // a total of all projects stays exact in JavaScript
    if (answer.empty() || answer.size() > digits_max || (answer.size() > 1 && answer.front() == '0'))
        return std::nullopt;
    std::uint64_t amount = 0;
    const char* const end = answer.data() + answer.size();
    const auto [stopped, failed] = std::from_chars(answer.data(), end, amount);
    return failed == std::errc{} && stopped == end ? std::optional(amount) : std::nullopt;
}

}  // namespace sawt
