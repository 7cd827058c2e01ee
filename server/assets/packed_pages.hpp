// The table of files that web/pack.mjs generates. Use find_page() to look one up.
#pragma once

#include "server/assets/pages.hpp"

#include <span>

namespace sawt::net {

// Large files are stored only as gzip, to keep the executable small. Their `plain` is empty.
std::span<const page> packed_pages();

}  // namespace sawt::net
