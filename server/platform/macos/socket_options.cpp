#include "server/platform/socket_options.hpp"

namespace sawt::net {

// SO_REUSEPORT exists, but gives every connection to one of the sockets.
bool can_share_ports() { return false; }

std::optional<std::uint64_t> bytes_acknowledged(int /*descriptor*/) { return std::nullopt; }

}  // namespace sawt::net
