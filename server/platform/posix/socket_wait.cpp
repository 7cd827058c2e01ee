#include "server/platform/socket_wait.hpp"

#include <poll.h>

#include <algorithm>
#include <cerrno>

namespace sawt::platform {

bool wait_for_socket(int socket, ready_for what, std::chrono::steady_clock::time_point until) {
    const int events = (what == ready_for::writing ? 0 : POLLIN) | (what == ready_for::reading ? 0 : POLLOUT);
    for (pollfd watched{socket, static_cast<short>(events), 0};;) {
        const auto left = std::chrono::ceil<std::chrono::milliseconds>(until - std::chrono::steady_clock::now());
        const int ready = ::poll(&watched, 1, static_cast<int>(std::max<std::int64_t>(left.count(), 0)));
        if (ready >= 0 || errno != EINTR) return ready > 0;
    }
}

}  // namespace sawt::platform
