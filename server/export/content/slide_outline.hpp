// What the slides show, in order. Pure.
#pragma once

#include "server/export/content/strategy.hpp"
#include "server/export/content/swot_analysis.hpp"

#include <optional>
#include <string>
#include <vector>

namespace sawt::exporting::content {

struct vote_slide {
    const decision* vote;
    std::optional<word> heading;     // what the vote is to the strategy; without one, its question is the title
    std::vector<std::string> notes;  // beside the result
    std::vector<std::string> cards;  // open answers, which take the place of a chart
};

struct slide_outline {
    strategy cover;
    std::optional<strategy_part> summary{};
    swot_analysis swot{};
    std::vector<vote_slide> votes{};
    std::vector<strategy_part> tables{};
};

// It points into `told`.
slide_outline slide_outline_of(const voice& in, const minutes& told);

}  // namespace sawt::exporting::content
