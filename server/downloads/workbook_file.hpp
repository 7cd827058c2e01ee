// Assembles the Excel files of one workshop. The ballot rows are nearly all of a large workbook and are the same in
// every language, so they are written and compressed once, then joined to each language's other sheets.
// Blocks; one owner.
#pragma once

#include "server/downloads/deflated_text.hpp"
#include "server/export/voice.hpp"
#include "server/export/xlsx/ballot_rows.hpp"

#include <vector>

namespace sawt::hall {

class workbook_file {
public:
    static constexpr std::uint32_t excel_rows_max = 1'048'576;

    // `told` and `table` must outlive this object. A sheet has at most `rows_max` rows, with its headings.
    workbook_file(const exporting::minutes& told, const exporting::log_table& table, const exporting::time_zone& zone,
        std::uint32_t rows_max = excel_rows_max);

    // Takes the rows of the log in order, and keeps those that are ballots.
    void add(const exporting::log_row& row);

    // Call after the last add(). A language that the workshop does not have gives its first language.
    boost::system::result<platform::file> make(std::string_view language);

private:
    const exporting::minutes& told_;
    const exporting::log_table& table_;
    std::int64_t utc_offset_;
    std::uint32_t rows_max_;
    ballot_rows writer_;
    std::vector<deflated_text> rows_;       // by ballot sheet
    std::vector<std::uint32_t> last_rows_;  // by ballot sheet; row 1 has the headings
};

}  // namespace sawt::hall
