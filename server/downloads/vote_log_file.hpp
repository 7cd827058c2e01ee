// The vote log as CSV in a scratch file. Blocks.
#pragma once

#include "server/export/plain_text/vote_log_csv.hpp"
#include "server/platform/file.hpp"

#include <boost/system/result.hpp>

namespace sawt::hall {

boost::system::result<platform::file> vote_log_csv_file(const exporting::voice& in,
    const exporting::chronicle& replayed, const exporting::minutes& told, exporting::csv_dialect dialect);

}  // namespace sawt::hall
