// The participant list: who holds which voting card. It is never in the log. Pure.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

namespace sawt::exporting {

inline constexpr std::size_t roster_cell_bytes_max = 320;
inline constexpr std::size_t roster_bytes_max = std::size_t{700} * 1024;  // in base64 it fits a request's body

struct roster_row {
    std::uint32_t card = 0;
    std::string name;
    std::string org;
    std::string proxy;
    bool is_present = false;  // checked in by the organiser, whether or not the card was claimed
};

struct roster_problem {
    enum class kind : std::uint8_t { malformed, too_big, long_cell, unknown_card, repeated_card };
    kind is = kind::malformed;
    std::string detail;  // the card's number, or for `malformed` what is wrong
};

// Card numbers must be unique, and from 1 to `issued`. The rows keep their order.
std::variant<std::vector<roster_row>, roster_problem> read_roster_rows(
    const nlohmann::json& rows, std::uint64_t issued);

nlohmann::json roster_json(const std::vector<roster_row>& rows);

}  // namespace sawt::exporting
