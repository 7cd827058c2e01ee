// A socket is a kernel handle, whose value fits into an int.
#include "server/platform/socket_options.hpp"

#include "server/platform/windows/system.hpp"

#include <algorithm>
#include <limits>

namespace sawt::net {

// Windows allows it by default. SO_REUSEADDR would let a second server take the port.
void allow_rebinding(int /*descriptor*/) {}

bool claim_port_exclusively(int descriptor) {
    const BOOL on = TRUE;
    return ::setsockopt(descriptor, SOL_SOCKET, SO_EXCLUSIVEADDRUSE, reinterpret_cast<const char*>(&on), sizeof on) ==
        0;
}

bool can_share_ports() { return false; }

void share_port(int /*descriptor*/) {}

// This also limits what is on its way, which is enough for a local network.
void keep_send_queue_short(int descriptor) {
    const int bytes = 32 * 1024;
    ::setsockopt(descriptor, SOL_SOCKET, SO_SNDBUF, reinterpret_cast<const char*>(&bytes), sizeof bytes);
}

std::optional<std::uint64_t> bytes_acknowledged(int /*descriptor*/) { return std::nullopt; }

std::ptrdiff_t send_now(int descriptor, std::string_view bytes) {
    const auto size = static_cast<int>(std::min<std::size_t>(bytes.size(), std::numeric_limits<int>::max()));
    const int sent = ::send(descriptor, bytes.data(), size, 0);
    if (sent != SOCKET_ERROR) return sent;
    return ::WSAGetLastError() == WSAEWOULDBLOCK ? 0 : -1;
}

}  // namespace sawt::net
