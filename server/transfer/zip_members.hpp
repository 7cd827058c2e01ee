// Streams the members of a ZIP archive that is in an open file. Blocks.
#pragma once

#include "server/platform/file.hpp"
#include "server/transfer/file_problem.hpp"

#include <functional>
#include <optional>

namespace sawt::transfer {

// Returns the next piece of a member, which is valid until the next call. Empty at its end or if it cannot be read.
using next_piece = std::function<std::string_view()>;

// A member is unpacked only as far as the visitor reads it. A problem ends the walk.
using member_visitor = std::function<std::optional<file_problem>(const std::string& name, const next_piece& next)>;

std::optional<file_problem> for_each_member(const platform::file& zip, const member_visitor& visit);

// Nothing if the member has more bytes than that.
std::optional<std::string> read_whole(const next_piece& next, std::uint64_t bytes_max);

}  // namespace sawt::transfer
