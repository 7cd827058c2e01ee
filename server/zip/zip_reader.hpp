// Reads one file out of a ZIP archive without unpacking it to disk. Blocks.
#pragma once

#include <functional>
#include <istream>
#include <optional>
#include <string>
#include <string_view>

namespace sawt::hall {

struct zip_problem {
    std::string text;  // a sentence without its subject
    bool is_missing = false;
};

// Passes the file of this name, in any folder of the archive, to `take` piece by piece, until `take` returns false.
// Returns a problem if the archive is damaged or does not have exactly one such
// file; what `take` has received must then be discarded. `is_seekable` is false for a pipe.
std::optional<zip_problem> read_zip_member(std::istream& archive_bytes, bool is_seekable, std::string_view name,
    const std::function<bool(std::string_view)>& take);

}  // namespace sawt::hall
