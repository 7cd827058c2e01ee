#include "server/net/wire.hpp"

#include "server/platform/socket_options.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <algorithm>
#include <limits>
#include <utility>

namespace sawt::net {

namespace {

constexpr std::size_t at_once_max = std::numeric_limits<int>::max();  // OpenSSL counts in int

// Windows takes a send of any size whole, which would hide a slow reader's progress.
constexpr std::size_t plain_write_bytes_max = std::size_t{32} * 1024;

std::ptrdiff_t bytes_moved(std::size_t bytes, const boost::system::error_code& failed) {
    if (!failed) return static_cast<std::ptrdiff_t>(bytes);
    return failed == boost::asio::error::would_block || failed == boost::asio::error::interrupted ? 0 : -1;
}

}  // namespace

wire::wire(plain_stream socket, ssl_st* tls) : socket_(std::move(socket)), tls_(tls, SSL_free) {
    boost::system::error_code ignored;  // fails only on a closed socket, whose next read fails too
    if (!socket_.non_blocking()) socket_.non_blocking(true, ignored);
    if (is_plain()) return;
    SSL_up_ref(tls);
    SSL_set_fd(tls, descriptor());
    // A rest is written again from wherever it then lies, and as far as it goes.
    SSL_set_mode(tls, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
}

std::ptrdiff_t wire::verdict(int result) {
    if (result > 0) return result;
    const int why = SSL_get_error(tls_.get(), result);
    return why == SSL_ERROR_WANT_READ || why == SSL_ERROR_WANT_WRITE ? 0 : -1;
}

// A TLS read may have to write first, and the other way round.
plain_stream::wait_type wire::tls_event() const {
    return SSL_want_write(tls_.get()) ? plain_stream::wait_write : plain_stream::wait_read;
}

std::ptrdiff_t wire::read(std::span<char> into) {
    boost::system::error_code failed;
    if (is_plain())
        return bytes_moved(socket_.read_some(boost::asio::buffer(into.data(), into.size()), failed), failed);
    ERR_clear_error();  // SSL_get_error asks the whole thread's queue, and Asio may have left something there
    return verdict(SSL_read(tls_.get(), into.data(), static_cast<int>(std::min(into.size(), at_once_max))));
}

std::ptrdiff_t wire::write(std::string_view bytes) {
    const std::ptrdiff_t put = write_some(bytes);
    if (put > 0) written_ += static_cast<std::uint64_t>(put);
    return put;
}

std::uint64_t wire::progress() { return bytes_acknowledged(descriptor()).value_or(written_); }

std::ptrdiff_t wire::write_some(std::string_view bytes) {
    boost::system::error_code failed;
    if (is_plain())
        return bytes_moved(socket_.write_some(boost::asio::buffer(bytes, plain_write_bytes_max), failed), failed);
    ERR_clear_error();
    return verdict(SSL_write(tls_.get(), bytes.data(), static_cast<int>(std::min(bytes.size(), at_once_max))));
}

void wire::end_sending() {
    if (!is_plain()) {
        ERR_clear_error();
        SSL_shutdown(tls_.get());
    }
    boost::system::error_code ignored;
    socket_.shutdown(plain_stream::shutdown_send, ignored);
}

}  // namespace sawt::net
