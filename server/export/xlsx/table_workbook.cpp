#include "server/export/xlsx/table_workbook.hpp"

#include "server/export/html.hpp"
#include "server/export/text_length.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace sawt::hall {

namespace {

constexpr std::size_t cell_length_max = 16'000;  // Excel allows 32,767 UTF-16 units
constexpr std::size_t row_points_max = 409, paragraph_width_min = 80, paragraph_width_max = 130;
constexpr std::size_t page_width_max = 220;  // in characters that are still legible

// Excel allows 31 UTF-16 units, without these signs. An underscore could begin an escape.
std::string sheet_tab_name(const std::string& wanted) {
    std::string name = exporting::fit_for_xml(exporting::without_directions(wanted));
    std::ranges::replace_if(
        name, [](char c) { return std::string_view("[]:*?/\\_\t\r\n").find(c) != std::string_view::npos; }, ' ');
    for (std::size_t at = name.find('\''); at != std::string::npos; at = name.find('\'', at)) name.replace(at, 1, "’");
    name.erase(name.find_last_not_of(' ') + 1);
    // The library quotes a name in references only if it has such a character, but Excel also quotes a number.
    if (name.find_first_not_of("0123456789.") == std::string::npos) name += " …";
    const bool has_pairs = std::ranges::any_of(name, [](unsigned char byte) { return byte >= 0xF0; });
    return exporting::shortened(std::move(name), has_pairs ? 15 : 31);
}

std::size_t wrapped_lines(std::string_view text, std::size_t width) {
    std::size_t lines = 0;
    for (std::size_t start = 0, end = 0; end != std::string_view::npos; start = end + 1) {
        end = text.find('\n', start);
        // Words leave some room unused.
        lines += 1 + exporting::width_of(text.substr(start, end - start)) * 9 / 8 / width;
    }
    return lines;
}

lxw_format* add_table_format(lxw_workbook* book, const exporting::voice& in, cell_style style) {
    using enum cell_style;
    const bool is_shaded = style == heading || style == total;
    const auto start = in.is_right_to_left() ? LXW_ALIGN_RIGHT : LXW_ALIGN_LEFT;
    lxw_format* format = workbook_add_format(book);
    format_set_text_wrap(format);
    format_set_align(format, LXW_ALIGN_VERTICAL_CENTER);
    format_set_align(format, is_shaded || style == figure ? LXW_ALIGN_CENTER : start);
    if (in.is_right_to_left() && in.is_wording_right_to_left()) format_set_reading_order(format, 2);
    format_set_font_color(format, style == title ? 0x0B5D66 : 0x17212B);
    if (style == title) format_set_font_size(format, 14);
    if (is_shaded || style == title) format_set_bold(format);
    if (is_shaded) format_set_bg_color(format, 0xE4EFEE);
    if (style == text || style == figure || style == heading) {
        format_set_bottom(format, LXW_BORDER_THIN);
        format_set_bottom_color(format, 0xD8D2C6);
    }
    return format;
}

}  // namespace

table_workbook::table_workbook(const exporting::voice& in, const std::string& title, utc_seconds created)
    : file_(exporting::without_directions(title), created), is_right_to_left_(in.is_right_to_left()) {
    for (std::size_t i = 0; i < formats_.size(); ++i)
        formats_.at(i) = add_table_format(file_.book(), in, static_cast<cell_style>(i));
}

void table_workbook::begin_sheet(const std::string& name, std::vector<std::size_t> widths, std::uint32_t fixed_rows) {
    sheet_ = file_.add_streamed_sheet(sheet_tab_name(name));
    widths_ = std::move(widths);
    row_ = 0;
    const std::size_t whole = std::reduce(widths_.begin(), widths_.end());
    lxw_col_t column = 0;
    for (std::size_t& width : widths_) {
        if (whole < paragraph_width_min) width = width * paragraph_width_min / whole;
        worksheet_set_column(sheet_, column, column, static_cast<double>(width), nullptr);
        ++column;
    }
    if (fixed_rows > 0) {
        worksheet_freeze_panes(sheet_, fixed_rows, 0);
        worksheet_repeat_rows(sheet_, 0, fixed_rows - 1);
    }
    if (is_right_to_left_) worksheet_right_to_left(sheet_);
    worksheet_gridlines(sheet_, LXW_HIDE_ALL_GRIDLINES);
    worksheet_set_paper(sheet_, 9);  // A4
    worksheet_set_margins(sheet_, 0.6, 0.6, 0.6, 0.8);
    worksheet_set_footer(sheet_, "&C&P");
    if (whole > paragraph_width_min) worksheet_set_landscape(sheet_);
    if (whole <= page_width_max) worksheet_fit_to_pages(sheet_, 1, 0);
}

// Programs do not fit a row to merged cells, so rows with text state their height.
void table_workbook::add_string(const std::string& text, cell_style style, std::size_t width) {
    if (text.empty()) return add_figure(std::nullopt, style);
    const std::string shown =
        exporting::fit_for_xml(exporting::without_overrides(exporting::shortened(text, cell_length_max)));
    const std::size_t points =
        style == cell_style::title ? 22 * wrapped_lines(shown, width * 3 / 4) : 16 * wrapped_lines(shown, width);
    height_points_ = std::clamp(points + 2, height_points_, row_points_max);
    worksheet_write_string(sheet_, row_, column_++, exporting::with_workbook_escapes(shown).c_str(), format_of(style));
}

void table_workbook::add_text(const std::string& text, cell_style style) {
    add_string(text, style, widths_.at(column_));
}

void table_workbook::add_figure(const std::optional<double>& value, cell_style style) {
    if (value)
        worksheet_write_number(sheet_, row_, column_++, *value, format_of(style));
    else
        worksheet_write_blank(sheet_, row_, column_++, format_of(style));
}

void table_workbook::add_paragraph(const std::string& text, cell_style style) {
    std::size_t last = 0, width = widths_.front();
    while (last + 1 < widths_.size() && width + widths_[last + 1] <= paragraph_width_max) width += widths_[++last];
    if (last > 0) worksheet_merge_range(sheet_, row_, 0, row_, static_cast<lxw_col_t>(last), "", format_of(style));
    add_string(text, style, width);
    end_row();
}

void table_workbook::end_row() {
    if (height_points_ > 0) worksheet_set_row(sheet_, row_, static_cast<double>(height_points_), nullptr);
    ++row_;
    column_ = 0;
    height_points_ = 0;
}

}  // namespace sawt::hall
