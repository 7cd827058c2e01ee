// The shares of a result, for rounding its percentages. Pure.
#pragma once

#include <sawt/counting.hpp>

#include <vector>

namespace sawt {

// Of the options; none for written responses, of which there may be thousands.
inline std::vector<rational> shares_of(const outcome& result) {
    std::vector<rational> shares;
    if (result.base <= 0 || !result.terms.empty()) return shares;
    shares.reserve(result.scores.size());
    for (const auto& score : result.scores) shares.emplace_back(score.value_or(0) / result.base);
    return shares;
}

}  // namespace sawt
