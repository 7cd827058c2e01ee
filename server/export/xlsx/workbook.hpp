// The workshop as a spreadsheet: decisions, results with native charts, turnout by group, the agenda and the ballots.
// Ballots go to a temporary file row by row, so that a log of any length fits in memory. Blocks; one owner.
#pragma once

#include "server/export/content/log_table.hpp"
#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"
#include "server/platform/file.hpp"

#include <boost/system/result.hpp>

#include <memory>
#include <string_view>

namespace sawt::hall {

class workbook {
public:
    static constexpr std::uint32_t excel_rows_max = 1'048'576;

    // `told` and `table` must outlive the workbook. In the workshop's first language where it does not have
    // `language`. A sheet of ballots has at most `rows_max` rows, with its headings.
    workbook(const exporting::minutes& told, const exporting::log_table& table, std::string_view language,
        const exporting::time_zone& zone, std::uint32_t rows_max = excel_rows_max);
    ~workbook();

    // Takes the rows of the log in order, and keeps those that are ballots.
    void add(const exporting::log_row& row);

    boost::system::result<platform::file> finish() &&;

private:
    struct inside;
    std::unique_ptr<inside> inside_;
    std::uint32_t rows_max_;
};

}  // namespace sawt::hall
