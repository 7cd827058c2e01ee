// The workshop as a spreadsheet: decisions, results with native charts, turnout by group, the agenda, and the headings
// of the ballot sheets. Their rows (ballot_rows.hpp) are added afterwards, so that a log of any length fits in memory.
// Wraps libxlsxwriter, which writes files. Blocks.
#pragma once

#include "server/export/content/log_table.hpp"
#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"
#include "server/platform/file.hpp"

#include <boost/system/result.hpp>

#include <memory>
#include <span>
#include <string_view>

namespace sawt::hall {

// Characters that XML cannot hold are left out, and what is too long for a cell is cut.
std::string cell_text(std::string_view text);

// The same for the title of a document or chart, where _x0041_ is not an escape.
std::string title_text(std::string_view text);

// An Excel file without its ballot rows.
struct workbook_frame {
    platform::file file;
    std::vector<std::string> ballot_parts;  // the names of the ballot sheets within the ZIP file
};

class workbook {
public:
    // `told` and `table` must outlive the workbook. In the workshop's first language where it does not have
    // `language`. Times are `utc_offset` seconds ahead of UTC.
    workbook(const exporting::minutes& told, const exporting::log_table& table, std::string_view language,
        std::int64_t utc_offset);
    ~workbook();

    // Adds one ballot sheet for each of `last_rows`, the number of the last row that it will have.
    boost::system::result<workbook_frame> finish(std::span<const std::uint32_t> last_rows) &&;

private:
    struct inside;
    std::unique_ptr<inside> inside_;
};

}  // namespace sawt::hall
