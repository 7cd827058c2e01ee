// Writes a Word or PowerPoint package into a scratch file. Blocks.
#pragma once

#include "server/downloads/zip_archive.hpp"
#include "server/export/ooxml/package.hpp"

namespace sawt::hall {

boost::system::result<platform::file> office_file(const exporting::ooxml::package& package, utc_seconds at);

}  // namespace sawt::hall
