#include "server/net/socket_loop.hpp"

#include "server/net/fan_out.hpp"
#include "server/net/socket_options.hpp"

#include <boost/asio/post.hpp>

#include <sys/epoll.h>

#include <array>
#include <cerrno>
#include <system_error>
#include <utility>

namespace sawt::net {

namespace asio = boost::asio;

namespace {

constexpr std::size_t read_bytes = 64 * 1024;  // one buffer for all sockets of a core
constexpr std::size_t events_at_once = 64;
constexpr int sweeps_at_once = 16;     // then everything else of the core has its turn
constexpr int held_at_once = 192;      // or sooner: large answers are made and sent by few, and use the same memory
constexpr unsigned looks_a_round = 4;  // each look sees a quarter of the sockets
constexpr std::size_t spares_max = 1024;
constexpr std::size_t spare_bytes_max = 2 * 1024;

int make_epoll_set() {
    const int made = ::epoll_create1(EPOLL_CLOEXEC);
    if (made < 0) throw std::system_error(errno, std::generic_category(), "epoll_create1");
    return made;
}

}  // namespace

socket_loop::socket_loop(core& home) : home_(home), set_(home.context(), make_epoll_set()), buffer_(read_bytes) {}

socket_loop::~socket_loop() = default;

void socket_loop::take(wire over, place seat, std::string_view answer, const request& asked) {
    keep_send_queue_short(over.descriptor());
    auto made = std::make_unique<websocket>(*this, std::move(over));
    websocket& one = *made;
    // Edges alone: room to write again is told only to who had none, so a socket is registered once in its life.
    epoll_event wanted{EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET, {.ptr = &one}};
    if (::epoll_ctl(set_.native_handle(), EPOLL_CTL_ADD, one.wire_.descriptor(), &wanted) != 0)
        return;  // out of kernel memory: it is closed
    one.unsent_ = spare();
    one.unsent_->begun = std::make_shared<const std::string>(answer);
    attend(one);
    one.place_home_ = static_cast<std::uint32_t>(sockets_.size());
    sockets_.push_back({std::move(made), std::move(seat)});
    socket_figures::add(figures_.open, 1);
    socket_figures::add(figures_.connected, 1);
    one.with_ = home_.shared()->target.connected(asked, one, home_.number());
    if (one.with_ == nullptr) one.close(close_code::normal, {});
    home_.keep_ticking();
    await();
}

void socket_loop::await() {
    if (awaiting_ || sockets_.empty()) return;
    awaiting_ = true;
    set_.async_wait(asio::posix::descriptor_base::wait_read, [this](const boost::system::error_code& failed) {
        awaiting_ = false;
        if (!failed) sweep();
        await();
    });
}

void socket_loop::sweep() {
    std::array<epoll_event, events_at_once> events;
    for (int sweeps = 0, held = 0; sweeps < sweeps_at_once && held < held_at_once; ++sweeps) {
        const int ready = ::epoll_wait(set_.native_handle(), events.data(), events.size(), 0);
        for (int i = 0; i < ready; ++i) {
            const epoll_event& news = events[static_cast<std::size_t>(i)];
            websocket& one = *static_cast<websocket*>(news.data.ptr);
            one.on_ready(news.events);
            held += one.held_;
        }
        if (ready < static_cast<int>(events_at_once)) return;
    }
}

void socket_loop::attend(websocket& one) {
    if (std::exchange(one.attended_, true)) return;
    attended_.push_back(&one);
    if (!std::exchange(turn_comes_, true)) asio::post(home_.context(), [this] { turn(); });
}

// Sockets end here and nowhere else, so whoever has one in hand may use it until the core turns to something else.
void socket_loop::turn() {
    turn_comes_ = false;
    for (websocket* one : std::exchange(attended_, {})) {
        if (one->unread_) one->read_on();
        if (one->stage_ != websocket::stage::over) one->write_on();
        if (one->stage_ == websocket::stage::over) {
            end(*one);
            continue;
        }
        one->attended_ = false;
        if (one->unread_ && !one->is_deaf()) attend(*one);
    }
}

void socket_loop::end(websocket& one) {
    if (one.told_by_ != nullptr) one.told_by_->remove(one);
    if (one.unsent_ != nullptr && one.unsent_->blocked) socket_figures::take(figures_.behind, 1);
    socket_figures::take(figures_.open, 1);
    if (one.with_ != nullptr) one.with_->on_closed();
    const std::size_t at = one.place_home_;
    if (at + 1 != sockets_.size()) {
        sockets_[at] = std::move(sockets_.back());
        sockets_[at].socket->place_home_ = static_cast<std::uint32_t>(at);
    }
    sockets_.pop_back();
    if (sockets_.empty()) set_.cancel();  // so that an empty core lets its io_context come to an end
}

void socket_loop::look(moment now) {
    ++looks_;
    for (std::size_t i = looks_ % looks_a_round; i < sockets_.size(); i += looks_a_round) sockets_[i].socket->look(now);
}

std::unique_ptr<websocket::unsent> socket_loop::spare() {
    if (spares_.empty()) return std::make_unique<websocket::unsent>();
    auto one = std::move(spares_.back());
    spares_.pop_back();
    return one;
}

void socket_loop::give_back(std::unique_ptr<websocket::unsent> done) {
    if (done->blocked) socket_figures::take(figures_.behind, 1);
    if (spares_.size() >= spares_max || done->own.capacity() > spare_bytes_max) return;
    std::string kept = std::move(done->own);
    *done = {};
    done->own = std::move(kept);
    spares_.push_back(std::move(done));
}

send_burst& socket_loop::burst() {
    if (!burst_) burst_.emplace(home_.limits().io_uring);  // made by the thread that uses it, as the kernel wants it
    return *burst_;
}

}  // namespace sawt::net
