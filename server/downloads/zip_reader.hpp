// Reads one file out of a ZIP archive without unpacking it to disk. Blocks.
#pragma once

#include <functional>
#include <istream>
#include <optional>
#include <string>
#include <string_view>

namespace sawt::hall {

// Passes the file of this name, in any folder of the archive, to `take` piece by piece, until `take` returns false.
// Returns a problem, as a sentence without its subject, if the archive is damaged or does not have exactly one such
// file; what `take` has received must then be discarded. `is_seekable` is false for a pipe.
std::optional<std::string> read_zip_member(std::istream& archive_bytes, bool is_seekable, std::string_view name,
    const std::function<bool(std::string_view)>& take);

}  // namespace sawt::hall
