#include "server/net/listener.hpp"

#include "server/net/http_session.hpp"
#include "server/platform/socket_options.hpp"

#include <boost/asio/dispatch.hpp>
#include <boost/asio/ip/v6_only.hpp>
#include <boost/asio/post.hpp>

namespace sawt::net {

namespace asio = boost::asio;
using boost::system::error_code;
using tcp = asio::ip::tcp;

namespace {
constexpr int backlog = 4096;  // a hall that scans one QR picture; the kernel lowers it to its own limit
constexpr auto out_of_sockets = std::chrono::milliseconds(100);  // chosen: until descriptors may have come back
constexpr int accepts_at_once = 16;  // chosen: they share the turns of the core, and then all else has its own
}  // namespace

listener::listener(std::shared_ptr<core> home)
    : home_(std::move(home)), acceptor_(home_->context()), timer_(home_->context()) {}

error_code listener::listen(const tcp::endpoint& at, bool shared_port) {
    error_code ec;
    const auto ok = [&] { return !ec; };
    bool is_exclusive = false;
    const auto bind = [&](bool exclusively) {
        acceptor_.open(at.protocol(), ec);
        const auto descriptor = static_cast<int>(acceptor_.native_handle());
        if (ok()) allow_rebinding(descriptor);
        if (ok() && exclusively) is_exclusive = claim_port_exclusively(descriptor);
        if (ok() && at.address().is_v6()) acceptor_.set_option(asio::ip::v6_only(false), ec);
        if (ok() && shared_port) share_port(descriptor);
        if (ok()) acceptor_.bind(at, ec);
    };
    bind(true);
    // Windows refuses an exclusive bind while connections of the previous run linger, and a restart must not wait for
    // phones that have gone. A port on which another server listens fails this second bind too.
    if (!ok() && is_exclusive) {
        acceptor_.close(ec);
        bind(false);
        if (ec == asio::error::access_denied) ec = asio::error::address_in_use;
    }
    if (ok()) acceptor_.non_blocking(true, ec);
    // Else Asio passes over a connection that was given up, and blocks until the next one comes.
    if (ok()) acceptor_.set_option(asio::socket_base::enable_connection_aborted(true), ec);
    if (ok()) acceptor_.set_option(tcp::no_delay(true), ec);  // which its connections inherit
    if (ok()) acceptor_.listen(backlog, ec);
    if (!ok()) {
        error_code ignored;
        acceptor_.close(ignored);
    }
    return ec;
}

tcp::endpoint listener::address() const {
    error_code ignored;
    return acceptor_.local_endpoint(ignored);
}

void listener::start() {
    asio::post(home_->context(), [self = shared_from_this()] { self->accept(); });
}

void listener::stop() {
    asio::dispatch(home_->context(), [self = shared_from_this()] { self->close(); });
}

void listener::close() {
    error_code ignored;
    acceptor_.close(ignored);
    timer_.cancel();
}

void listener::accept() {
    if (!acceptor_.is_open()) return;
    for (int taken = 0; taken < accepts_at_once; ++taken) {
        plain_stream socket(home_->context());
        error_code ec;
        acceptor_.accept(socket, peer_, ec);
        if (ec == asio::error::would_block) return wait();
        if (!admit(ec, std::move(socket))) return pause();
    }
    start();
}

// Not async_wait, which does not work on a listening socket on Windows.
void listener::wait() {
    acceptor_.async_accept(peer_, [self = shared_from_this()](error_code ec, plain_stream socket) {
        if (!self->acceptor_.is_open()) return;
        self->admit(ec, std::move(socket)) ? self->accept() : self->pause();
    });
}

// False when out of descriptors or memory: the connection stays in the kernel's queue, and asking again at once would
// only spin.
bool listener::admit(error_code accepted, plain_stream socket) {
    if (accepted) return accepted == asio::error::connection_aborted || accepted == asio::error::connection_reset;
    error_code ignored;
    socket.non_blocking(true, ignored);  // one system call here saves one in Asio and one at an upgrade
    place seat(home_->shared(), address_of(peer_.address()));
    if (!seat.far_over()) serve_connection(home_, std::move(socket), std::move(seat));
    return true;
}

void listener::pause() {
    timer_.expires_after(out_of_sockets);
    timer_.async_wait([self = shared_from_this()](error_code ec) {
        if (!ec) self->accept();
    });
}

}  // namespace sawt::net
