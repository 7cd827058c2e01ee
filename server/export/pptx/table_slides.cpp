#include "server/export/pptx/table_slides.hpp"

#include "server/export/text_length.hpp"

#include <algorithm>
#include <cmath>
#include <sstream>

namespace sawt::exporting::pptx {

double text_height_mm(const std::string& text, int points, double width_mm) {
    constexpr double mm_per_point = 25.4 / 72, character_ems = 0.5, line_ems = 1.2;
    const double em = points * mm_per_point;
    double lines = 0;
    std::istringstream all(text);
    const double per_line = width_mm / (character_ems * em),
                 per_wrapped_line = std::max(per_line - 4, per_line / 2);  // words are not divided
    for (std::string line; std::getline(all, line);) {
        const auto length = static_cast<double>(width_of(line));
        lines += 1 + std::ceil(std::max(length - per_line, 0.0) / per_wrapped_line);
    }
    return lines * line_ems * em;
}

namespace {

double table_height_mm(
    const strategy_table& of, std::span<const std::vector<strategy_cell>> rows, table_type type, const box& in) {
    constexpr double head_mm = 11, margins_mm = 2.6;
    constexpr int small_points = 12;
    const auto width_mm = [&](std::size_t column) {
        return std::max(static_cast<double>(in.width * of.widths[column]) / 100 - 2 * margins_mm, 4.0);
    };
    double total = head_mm;
    for (std::size_t i = 0; i < of.heads.size() && of.layout != table_layout::gantt; ++i)
        total = std::max(total, margins_mm + text_height_mm(of.heads[i], type.points, width_mm(i)));
    for (const auto& row : rows) {
        auto height = static_cast<double>(type.row_mm);
        for (std::size_t i = 0; i < row.size(); ++i) {
            height = std::max(height,
                margins_mm + text_height_mm(row[i].text, type.points, width_mm(i)) +
                    text_height_mm(row[i].beneath, small_points, width_mm(i)));
        }
        total += height;
    }
    return total;
}

bool fits_on_slides(const strategy_table& of, table_type type, const box& in, std::size_t slides) {
    for (std::size_t slide = 0; slide < slides; ++slide)
        if (table_height_mm(of, rows_on_slide(of, slide, slides), type, in) > static_cast<double>(in.height))
            return false;
    return true;
}

std::size_t fewest_slides(const strategy_table& of, table_type type, const box& in, std::size_t rows_max) {
    for (std::size_t most = rows_max; most > 1; --most)
        if (const std::size_t slides = (of.rows.size() + most - 1) / most; fits_on_slides(of, type, in, slides))
            return slides;
    return of.rows.size();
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
    return fewest_slides(of, {points}, in, rows_max);
}

fitted_table fit_table(const strategy_table& of, const box& in) {
    constexpr std::size_t rows_max = 16, wide_columns_max = 5;
    const int points = of.layout == table_layout::list && of.widths.size() > wide_columns_max ? 14 : 16;
    fitted_table best{{}, of.rows.size() + 2};
    for (const table_type type : {table_type{points, 16}, table_type{points, 12}, table_type{14, 9}})
        if (const std::size_t slides = fewest_slides(of, type, in, rows_max);
            slides < best.slides || !fits_on_slides(of, best.type, in, best.slides))
            best = {type, std::max<std::size_t>(slides, 1)};
    return best;
}

std::span<const std::vector<strategy_cell>> rows_on_slide(
    const strategy_table& of, std::size_t slide, std::size_t slides) {
    const auto first_of = [&](std::size_t number) { return (number * of.rows.size() + slides - 1) / slides; };
    return std::span(of.rows).subspan(first_of(slide), first_of(slide + 1) - first_of(slide));
}

}  // namespace sawt::exporting::pptx
