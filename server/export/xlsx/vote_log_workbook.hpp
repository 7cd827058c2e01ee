// The vote log as an Excel file, with a sheet for each round. Blocks.
#pragma once

#include "server/export/content/vote_log.hpp"
#include "server/platform/file.hpp"

#include <boost/system/result.hpp>

namespace sawt::hall {

// A round with more than `rows_max` rows continues on further sheets, and the last one has its totals.
boost::system::result<platform::file> vote_log_excel_file(const exporting::voice& in,
    const exporting::chronicle& replayed, const exporting::minutes& told, std::size_t rows_max = 1'000'000);

}  // namespace sawt::hall
