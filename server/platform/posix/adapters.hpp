// The adapters as getifaddrs() reports them.
#pragma once

#include "server/platform/adapters.hpp"

namespace sawt::net {

// Those that are up, except loopback. Their kind is left for the caller to find out.
std::vector<adapter> listed_adapters();

}  // namespace sawt::net
