// The plain loop. With io_uring, linux/send_burst.cpp has the rest of the class.
#include "server/platform/send_burst.hpp"

#include "server/platform/socket_options.hpp"

#include <cassert>

namespace sawt::net {

void send_burst::add(int descriptor, std::string_view bytes, std::uint32_t tag) {
    assert(waiting_.size() < sends_max);
    waiting_.push_back({descriptor, tag, bytes});
}

void send_burst::send_singly() {
    for (const one_send& one : waiting_) {
        const std::ptrdiff_t sent = send_now(one.descriptor, one.bytes);
        if (sent != std::ssize(one.bytes)) short_.push_back({one.tag, sent});
    }
}

#ifndef SAWT_IO_URING

struct send_burst::ring {};

send_burst::send_burst(bool /*with_ring*/) { waiting_.reserve(sends_max); }

send_burst::~send_burst() = default;

const std::vector<send_burst::shortfall>& send_burst::go() {
    short_.clear();
    send_singly();
    waiting_.clear();
    return short_;
}

#endif

}  // namespace sawt::net
