// Host name lookup for the layers that do not use Asio. Blocks; any thread.
#pragma once

#include <string>
#include <vector>

namespace sawt::platform {

// The distinct IP addresses of a host, as text. Empty if the lookup fails.
std::vector<std::string> resolve_host(const std::string& name);

}  // namespace sawt::platform
