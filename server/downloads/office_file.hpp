// Writes a Word or PowerPoint package into a scratch file. Blocks.
#pragma once

#include "server/export/ooxml/package.hpp"
#include "server/platform/file.hpp"

#include <sawt/text.hpp>

namespace sawt::hall {

boost::system::result<platform::file> office_file(const exporting::ooxml::package& package, utc_seconds at);

}  // namespace sawt::hall
