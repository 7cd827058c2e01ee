// How many messages one connection has sent in ten seconds. Of the connection's own core.
#pragma once

#include <chrono>
#include <cstdint>

namespace sawt::net {

struct message_window {
    std::chrono::steady_clock::time_point began = std::chrono::steady_clock::now();
    std::uint32_t messages = 0;

    // Counts one more; false where that is more than `most`.
    bool take(std::uint32_t most) {
        if (const auto now = std::chrono::steady_clock::now(); now - began > std::chrono::seconds(10)) *this = {now, 0};
        return ++messages <= most;
    }
};

}  // namespace sawt::net
