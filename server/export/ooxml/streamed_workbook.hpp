// An Excel file of plain tables, written row by row so that no sheet is ever in memory. Texts are inline strings, so
// no cell is a formula. Pure; one owner.
#pragma once

#include "server/export/ooxml/package.hpp"
#include "server/export/voice.hpp"

#include <functional>
#include <optional>

namespace sawt::exporting::ooxml {

// Receives the members of a ZIP file: some pieces of content, and then the name that they are stored under.
struct part_sink {
    std::function<void(std::string_view)> write;
    std::function<void(const std::string& name)> end_part;
};

// In the order of the workbook's cell formats, after its default one.
enum class cell_style : std::uint8_t { text = 1, figure, heading, total, title, note };

class streamed_workbook {
public:
    // `in` must outlive the workbook.
    streamed_workbook(const voice& in, part_sink sink);

    // `name` is cut to what Excel allows, and must be unique even then. Widths are in characters. The first
    // `fixed_rows` stay in view, and are printed on every page.
    void begin_sheet(const std::string& name, std::vector<std::size_t> widths, std::uint32_t fixed_rows);
    void end_sheet();

    // The workbook opens on the sheet that is begun next, instead of its first.
    void open_on_next_sheet() { active_sheet_ = sheets_; }

    // A row with one text across the table.
    void add_paragraph(const std::string& text, cell_style style);

    // The next cell of the current row, which may have one cell for each width.
    void add_text(const std::string& text, cell_style style);
    void add_figure(const std::optional<double>& value, cell_style style);
    void end_row();

    // Needs at least one sheet.
    void finish(const std::string& title) &&;

private:
    void begin_cell(cell_style style);
    void add_string(const std::string& text, cell_style style, std::size_t width);

    const voice& in_;
    part_sink sink_;
    package_writer files_;
    relationships links_;
    std::string sheet_list_, print_titles_, merged_, cells_;
    std::vector<std::size_t> widths_;
    std::size_t sheets_ = 0, active_sheet_ = 0, row_ = 1, column_ = 0, height_points_ = 0;
};

}  // namespace sawt::exporting::ooxml
