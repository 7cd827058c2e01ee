#include "server/platform/socket_options.hpp"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <cerrno>

namespace sawt::net {

namespace {

void set(int descriptor, int level, int option, int value) {
    // A socket that refuses an option still works; a peer that has gone meanwhile shows itself at the next read.
    (void)::setsockopt(descriptor, level, option, &value, sizeof value);
}

}  // namespace

void allow_rebinding(int descriptor) { set(descriptor, SOL_SOCKET, SO_REUSEADDR, 1); }

void share_port(int descriptor) { set(descriptor, SOL_SOCKET, SO_REUSEPORT, 1); }

void keep_send_queue_short(int descriptor) {
    // Only what waits unsent is limited. A limit on what is on its way (SO_SNDBUF) would slow down whoever is far away.
    set(descriptor, IPPROTO_TCP, TCP_NOTSENT_LOWAT, 8 * 1024);
}

std::ptrdiff_t send_now(int descriptor, std::string_view bytes) {
    const ssize_t sent = ::send(descriptor, bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
    if (sent >= 0) return sent;
    return errno == EAGAIN || errno == EINTR ? 0 : -1;
}

bool claim_port_exclusively(int /*descriptor*/) { return false; }

}  // namespace sawt::net
