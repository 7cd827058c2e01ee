// The rows of the workbook's ballot sheets as SpreadsheetML (ECMA-376, 18.3.1.73), in the CSV file's column order.
// Text is always an inline string, so no cell is a formula and no table of strings grows. Pure; one owner.
#pragma once

#include "server/export/content/log_table.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace sawt::hall {

class ballot_rows {
public:
    // The indexes of the cell formats, which every workbook reserves.
    static constexpr int number_style = 1, date_style = 2, text_style = 3;

    ballot_rows(std::vector<std::size_t> options_by_axis, std::int64_t utc_offset);

    // `number` is the row's number in its sheet. The result is valid until the next call.
    std::string_view xml(const exporting::log_row& row, std::uint32_t number);

private:
    // Most cells repeat the one above, so each column keeps its last text.
    struct column {
        std::string opening;  // <c r="AB
        std::string text;
        std::string content;  // the XML of `text`, from the end of the cell's reference
    };

    void add_cell(std::size_t at, std::string_view content);
    void add_number(std::size_t at, std::string_view digits);
    void add_time(std::size_t at, utc_seconds time);
    void add_text(std::size_t at, const std::string& text);

    std::vector<std::size_t> options_by_axis_;
    std::int64_t utc_offset_;
    std::vector<column> columns_;
    utc_seconds last_time_ = 0;
    std::string row_number_;
    std::string xml_;
};

}  // namespace sawt::hall
