// A connected TCP socket, plain or with TLS, that never blocks: what a WebSocket reads from and writes to after its
// upgrade. OpenSSL works on the socket directly, because Asio's TLS stream keeps 68 KB of buffers for each connection.
// Owned by one core.
#pragma once

#include "server/net/core.hpp"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

struct ssl_st;  // OpenSSL's SSL

namespace sawt::net {

class wire {
public:
    // `tls` is null on a plain connection; else a session whose handshake is done, which is kept alive here.
    wire(plain_stream socket, ssl_st* tls);

    // How many bytes moved. 0: none just now, so call async_wait; -1: the connection is over.
    std::ptrdiff_t read(std::span<char> into);
    std::ptrdiff_t write(std::string_view bytes);

    // Calls `handler` when the read or write that has just returned 0 is worth repeating.
    template <class Handler> void async_wait(plain_stream::wait_type event, Handler&& handler) {
        socket_.async_wait(is_plain() ? event : tls_event(), std::forward<Handler>(handler));
    }

    // Tells the peer that nothing more comes; it may still talk.
    void end_sending();

    // Grows while the peer takes something: the bytes it has acknowledged, or else those that write() has passed on.
    std::uint64_t progress();

    core_executor get_executor() { return socket_.get_executor(); }
    int descriptor() { return static_cast<int>(socket_.native_handle()); }
    bool is_plain() const { return tls_ == nullptr; }

private:
    std::ptrdiff_t write_some(std::string_view bytes);
    std::ptrdiff_t verdict(int result);
    plain_stream::wait_type tls_event() const;

    plain_stream socket_;
    std::unique_ptr<ssl_st, void (*)(ssl_st*)> tls_;
    std::uint64_t written_ = 0;
};

}  // namespace sawt::net
