// The category of a reason names its side and its option: "for:laboratory" or "against:laboratory". Pure.
#pragma once

#include <sawt/text.hpp>

#include <optional>
#include <string_view>

namespace sawt {

struct reason_category {
    bool is_in_favour = false;
    std::string_view option;  // points into the text that was read
};

inline std::optional<reason_category> read_reason_category(std::string_view text) {
    const std::size_t colon = text.find(':');
    if (colon == std::string_view::npos) return std::nullopt;
    const std::string_view side = text.substr(0, colon), option = text.substr(colon + 1);
    if ((side != "for" && side != "against") || !is_id(option)) return std::nullopt;
    return reason_category{side == "for", option};
}

}  // namespace sawt
