// Reads the terms of a vote by the method `words` without counting it. Pure. Views last until a tally changes.
#pragma once

#include <sawt/counting.hpp>

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sawt {

// Weights play no part, because they would reveal an author's stakeholder group.
struct written_term {
    std::uint64_t ballots = 0;
    std::string_view spelling{};   // the most frequent one
    std::uint32_t categories = 0;  // one bit for the position of each category that it was written under
};

// `ballots` is 0 if nobody wrote it.
written_term find_written_term(std::span<const tally* const> tallies, const std::string& term);

// In the order of their code points.
std::vector<std::string_view> list_written_terms(std::span<const tally* const> tallies);

}  // namespace sawt
