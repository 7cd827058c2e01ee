#include "server/platform/socket_wait.hpp"

#include "server/platform/windows/system.hpp"

#include <algorithm>

namespace sawt::platform {

bool wait_for_socket(int socket, ready_for what, std::chrono::steady_clock::time_point until) {
    const int events = (what == ready_for::writing ? 0 : POLLRDNORM) | (what == ready_for::reading ? 0 : POLLWRNORM);
    WSAPOLLFD watched{static_cast<SOCKET>(socket), static_cast<short>(events), 0};
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(until - std::chrono::steady_clock::now());
    return ::WSAPoll(&watched, 1, static_cast<int>(std::max<std::int64_t>(left.count(), 0))) > 0;
}

}  // namespace sawt::platform
