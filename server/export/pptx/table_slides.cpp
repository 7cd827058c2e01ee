#include "server/export/pptx/table_slides.hpp"

#include "server/export/text_length.hpp"

#include <algorithm>
#include <cmath>
#include <sstream>

namespace sawt::exporting::pptx {

namespace {

double cell_text_height_mm(const std::string& text, int points, double width_mm) {
    constexpr double mm_per_point = 25.4 / 72, character_ems = 0.5, line_ems = 1.2;
    const double em = points * mm_per_point;
    double lines = 0;
    std::istringstream all(text);
    for (std::string line; std::getline(all, line);)
        lines += std::ceil(static_cast<double>(width_of(line)) * character_ems * em / width_mm);
    return lines * line_ems * em;
}

double table_height_mm(
    const strategy_table& of, std::span<const std::vector<strategy_cell>> rows, int points, const box& in) {
    constexpr double head_mm = 11, row_mm_min = 18, margins_mm = 2.6;
    constexpr int small_points = 12;
    double total = head_mm;
    for (const auto& row : rows) {
        double height = row_mm_min;
        for (std::size_t i = 0; i < row.size(); ++i) {
            const double width = static_cast<double>(in.width * of.widths[i]) / 100 - 2 * margins_mm;
            height = std::max(height,
                margins_mm + cell_text_height_mm(row[i].text, points, width) +
                    cell_text_height_mm(row[i].beneath, small_points, width));
        }
        total += height;
    }
    return total;
}

}  // namespace

int table_points(const strategy_table& of) {
    for (const auto& row : of.rows)
        if (std::ranges::any_of(row, [](const strategy_cell& one) { return one.text.size() > 200; })) return 12;
    return 16;
}

std::size_t slides_for_table(const strategy_table& of, const box& in) {
    constexpr std::size_t rows_max = 6;
    const int points = table_points(of);
    for (std::size_t most = rows_max; most > 1; --most) {
        const std::size_t slides = (of.rows.size() + most - 1) / most;
        bool fits = true;
        for (std::size_t slide = 0; slide < slides && fits; ++slide)
            fits = table_height_mm(of, rows_on_slide(of, slide, slides), points, in) <= static_cast<double>(in.height);
        if (fits) return slides;
    }
    return of.rows.size();
}

std::span<const std::vector<strategy_cell>> rows_on_slide(
    const strategy_table& of, std::size_t slide, std::size_t slides) {
    const auto first_of = [&](std::size_t number) { return (number * of.rows.size() + slides - 1) / slides; };
    return std::span(of.rows).subspan(first_of(slide), first_of(slide + 1) - first_of(slide));
}

}  // namespace sawt::exporting::pptx
