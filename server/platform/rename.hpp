// Renames a file or folder, replacing a file that has the new name. Any thread.
#pragma once

#include <boost/system/error_code.hpp>

#include <filesystem>

namespace sawt::platform {

// Windows refuses while a virus scanner or indexer holds what was just written, so there this retries, and may block
// for about five seconds. The error is an errno value.
boost::system::error_code rename(const std::filesystem::path& from, const std::filesystem::path& to);

}  // namespace sawt::platform
