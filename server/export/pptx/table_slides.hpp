// Divides a table among slides. Heights are estimates, because only the program that shows them has the fonts. Pure.
#pragma once

#include "server/export/content/strategy.hpp"
#include "server/export/pptx/slide_master.hpp"

#include <span>

namespace sawt::exporting::pptx {

double text_height_mm(const std::string& text, int points, double width_mm);

struct table_type {
    int points = 16;
    std::int64_t row_mm = 18;  // at least
};

struct fitted_table {
    table_type type;
    std::size_t slides = 1;
};

// The largest type in which it needs as few slides as in the smallest that a room can read.
fitted_table fit_table(const strategy_table& of, const box& in);

int table_points(const strategy_table& of);

// The fewest on which its rows fit in the box, with at most six on each. A row is never divided.
std::size_t slides_for_table(const strategy_table& of, const box& in);

// The rows are spread evenly. `slide` counts from 0.
std::span<const std::vector<strategy_cell>> rows_on_slide(
    const strategy_table& of, std::size_t slide, std::size_t slides);

}  // namespace sawt::exporting::pptx
