#include "server/platform/send_burst.hpp"

#include <liburing.h>

#include <cerrno>

#include <sys/socket.h>

namespace sawt::net {

namespace {

constexpr int never_wait = MSG_DONTWAIT | MSG_NOSIGNAL;
constexpr int submits_max = 16;  // one is enough, but for a signal or a moment without memory

std::ptrdiff_t outcome(std::ptrdiff_t result, int error) {
    if (result >= 0) return result;
    return error == EAGAIN || error == EWOULDBLOCK || error == EINTR ? 0 : -1;
}

}  // namespace

struct send_burst::ring {
    io_uring kernel{};
    bool ready = false;

    ring() {
        io_uring_params how{};
        how.flags = IORING_SETUP_SINGLE_ISSUER | IORING_SETUP_DEFER_TASKRUN;
        if (io_uring_queue_init_params(sends_max, &kernel, &how) != 0) return;
        ready = (how.features & IORING_FEAT_CQE_SKIP) != 0;  // else each send would have to be read back
        if (!ready) io_uring_queue_exit(&kernel);
    }
    ~ring() {
        if (ready) io_uring_queue_exit(&kernel);
    }
    ring(const ring&) = delete;
    ring& operator=(const ring&) = delete;
};

send_burst::send_burst(bool with_ring) {
    waiting_.reserve(sends_max);
    if (with_ring) ring_ = std::make_unique<ring>();
    if (ring_ != nullptr && !ring_->ready) ring_.reset();
}

send_burst::~send_burst() = default;

void send_burst::read_answers() {
    io_uring_cqe* answer = nullptr;
    while (io_uring_peek_cqe(&ring_->kernel, &answer) == 0) {
        short_.push_back({static_cast<std::uint32_t>(answer->user_data), outcome(answer->res, -answer->res)});
        io_uring_cqe_seen(&ring_->kernel, answer);
    }
}

const std::vector<send_burst::shortfall>& send_burst::go() {
    short_.clear();
    if (ring_ == nullptr) {
        send_singly();
        waiting_.clear();
        return short_;
    }
    io_uring& kernel = ring_->kernel;
    for (const one_send& one : waiting_) {
        io_uring_sqe* asked = io_uring_get_sqe(&kernel);
        // With MSG_WAITALL what went out in part counts as a failure, and only failures are told.
        io_uring_prep_send(asked, one.descriptor, one.bytes.data(), one.bytes.size(), never_wait | MSG_WAITALL);
        asked->flags |= IOSQE_CQE_SKIP_SUCCESS;
        asked->user_data = one.tag;
    }
    // Nothing waits in the kernel afterwards: a send that cannot go on at once is answered at once.
    for (int tries = 0; tries < submits_max && io_uring_sq_ready(&kernel) > 0; ++tries) {
        io_uring_submit_and_get_events(&kernel);
        read_answers();
    }
    const std::size_t left = io_uring_sq_ready(&kernel);
    if (left > 0) {
        // The kernel takes no more orders: what is left goes one by one, and so does everything from now on.
        ring_.reset();
        waiting_.erase(waiting_.begin(), waiting_.end() - static_cast<std::ptrdiff_t>(left));
        send_singly();
    }
    waiting_.clear();
    return short_;
}

}  // namespace sawt::net
