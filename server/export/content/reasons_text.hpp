// Reasons for and against options, as documents quote them. They are never attributed to anyone's vote. Pure.
#pragma once

#include "server/export/content/strategy.hpp"

#include <string>
#include <vector>

namespace sawt::exporting {

// How many of each side the strategy and the slides quote.
inline constexpr std::size_t quoted_reasons_max = 3;

// A table with the most frequent reasons of each side, titled with the option.
strategy_part reasons_part(const voice& in, const option_reasons& about, std::size_t most);

// The same for each option of a request that has reasons.
std::vector<strategy_part> reasons_parts(const voice& in, const decision& of, std::size_t most);

// The same as one table, with a row for each option.
strategy_part reasons_overview(const voice& in, const decision& of, std::size_t most);

// All reasons of a request, with two fields for each option that has any.
category_board reasons_board(const voice& in, const decision& of);

// "Laboratory · Concerns" for the category "against:laboratory".
std::string reason_category_name(const voice& in, const decision& of, std::string_view category);

// "Reasons for: 12 · Concerns: 5"
std::string reasons_summary(const voice& in, const decision& of);

// Puts its option and side before a reason's label. Other votes' labels stay as they are.
std::string with_reason_side(const voice& in, const decision& of, std::string_view term, std::string label);

}  // namespace sawt::exporting
