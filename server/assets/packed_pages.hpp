// The table of files that web/pack.mjs generates. Use find_page() to look one up.
#pragma once

#include "server/assets/pages.hpp"

#include <span>

namespace sawt::net {

// A file with a gzip form is stored only in that form, to keep the executable small. Its `plain` is empty.
std::span<const page> packed_pages();

}  // namespace sawt::net
