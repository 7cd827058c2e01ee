// An Excel file of plain tables for printing, written row by row. No cell is a formula. Blocks; one owner.
#pragma once

#include "server/export/voice.hpp"
#include "server/export/xlsx/excel_file.hpp"

#include <array>
#include <optional>

namespace sawt::hall {

enum class cell_style : std::uint8_t { text, figure, heading, total, title, note };

class table_workbook {
public:
    table_workbook(const exporting::voice& in, const std::string& title, utc_seconds created);

    // `name` is cut to what Excel allows, and must be unique even then. Widths are in characters. The first
    // `fixed_rows` stay in view, and are printed on every page. A sheet needs at least one row.
    void begin_sheet(const std::string& name, std::vector<std::size_t> widths, std::uint32_t fixed_rows);

    // The workbook opens on the current sheet instead of its first.
    void open_on_this_sheet() { worksheet_activate(sheet_); }

    // A row with one text across the table.
    void add_paragraph(const std::string& text, cell_style style);

    // The next cell of the current row, which may have one cell for each width.
    void add_text(const std::string& text, cell_style style);
    void add_figure(const std::optional<double>& value, cell_style style);
    void end_row();

    boost::system::result<platform::file> finish() { return file_.finish(); }

private:
    lxw_format* format_of(cell_style style) const { return formats_.at(static_cast<std::size_t>(style)); }
    void add_string(const std::string& text, cell_style style, std::size_t width);

    excel_file file_;
    bool is_right_to_left_;
    std::array<lxw_format*, 6> formats_{};  // by cell_style
    lxw_worksheet* sheet_ = nullptr;
    std::vector<std::size_t> widths_;
    lxw_row_t row_ = 0;
    lxw_col_t column_ = 0;
    std::size_t height_points_ = 0;
};

}  // namespace sawt::hall
