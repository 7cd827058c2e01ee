// The chart types that an agenda and the `chart` command may name.
#pragma once

#include <array>
#include <string_view>

namespace sawt {

inline constexpr std::array<std::string_view, 3> chart_types = {"columns", "bars", "donut"};

}  // namespace sawt
