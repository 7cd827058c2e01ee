#include "server/platform/socket_options.hpp"

#include <linux/tcp.h>  // not <netinet/tcp.h>: its tcp_info ends before tcpi_bytes_acked
#include <netinet/in.h>
#include <sys/socket.h>

namespace sawt::net {

bool can_share_ports() { return true; }

std::optional<std::uint64_t> bytes_acknowledged(int descriptor) {
    tcp_info state{};
    socklen_t size = sizeof state;
    if (::getsockopt(descriptor, IPPROTO_TCP, TCP_INFO, &state, &size) != 0) return std::nullopt;
    return state.tcpi_bytes_acked;
}

}  // namespace sawt::net
