#include "server/online/https_client.hpp"

#include "server/platform/resolver.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/string_body.hpp>
#include <boost/url/parse.hpp>

#include <algorithm>
#include <filesystem>
#include <future>
#include <map>
#include <thread>

namespace sawt::online {

namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using boost::system::error_code;
using check_clock = std::chrono::steady_clock;
using client_stream = asio::ssl::stream<asio::ip::tcp::socket>;

constexpr std::chrono::seconds time_limit{4};
constexpr std::chrono::milliseconds stop_poll_time{50};
constexpr std::size_t answer_bytes_max = 4096;

bool has_authorities() {
    std::error_code failed;
    // NOLINTNEXTLINE(concurrency-mt-unsafe): nothing changes the environment once threads run
    return std::getenv(X509_get_default_cert_file_env()) != nullptr ||
        std::filesystem::exists(X509_get_default_cert_file(), failed);
}

// Runs one asynchronous operation at a time, until a deadline.
class blocking_steps {
public:
    blocking_steps(asio::io_context& context, const std::atomic<bool>& is_stopping, check_clock::time_point deadline)
        : context_(context), is_stopping_(is_stopping), deadline_(deadline) {}

    // `start` gets the operation's handler. At the deadline the socket is closed, which ends the operation.
    template <class Start> error_code run(asio::ip::tcp::socket& socket, Start start) {
        std::optional<error_code> result;
        start([&result](error_code why, auto... /*bytes*/) { result = why; });
        while (!result) {
            if (error_code ignored; is_stopping_ || check_clock::now() >= deadline_) (void)socket.close(ignored);
            context_.restart();
            context_.run_for(stop_poll_time);
        }
        return *result;
    }

private:
    asio::io_context& context_;
    const std::atomic<bool>& is_stopping_;
    check_clock::time_point deadline_;
};

}  // namespace

struct https_client::inside {
    explicit inside(const std::atomic<bool>& stopping) : is_stopping(stopping) {}

    std::vector<std::string> resolve(const std::string& host, check_clock::time_point deadline);
    bool connect(client_stream& stream, const std::string& host, std::uint16_t port, check_clock::time_point deadline);

    const std::atomic<bool>& is_stopping;
    const bool can_verify = has_authorities();
    asio::io_context context{1};
    asio::ssl::context tls{asio::ssl::context::tls_client};
    std::map<std::string, std::future<std::vector<std::string>>> lookups;  // those that have not ended in time
};

// The system's lookup cannot be cancelled, so it gets a thread that nobody has to wait for.
std::vector<std::string> https_client::inside::resolve(const std::string& host, check_clock::time_point deadline) {
    auto& lookup = lookups[host];
    if (!lookup.valid()) {
        std::packaged_task<std::vector<std::string>()> task([host] { return platform::resolve_host(host); });
        lookup = task.get_future();
        std::thread(std::move(task)).detach();
    }
    while (lookup.wait_for(stop_poll_time) != std::future_status::ready)
        if (is_stopping || check_clock::now() >= deadline) return {};
    return lookups.extract(host).mapped().get();
}

bool https_client::inside::connect(
    client_stream& stream, const std::string& host, std::uint16_t port, check_clock::time_point deadline) {
    asio::ip::tcp::socket& socket = stream.next_layer();
    std::vector<std::string> addresses = resolve(host, deadline);
    // Venues often announce IPv6 without carrying it.
    std::ranges::stable_partition(addresses, [](const std::string& one) { return one.find(':') == std::string::npos; });
    blocking_steps steps(context, is_stopping, deadline);
    for (const std::string& text : addresses) {
        error_code failed;
        const asio::ip::tcp::endpoint to(asio::ip::make_address(text, failed), port);
        if (!failed && !steps.run(socket, [&](auto done) { socket.async_connect(to, done); })) return true;
        (void)socket.close(failed);
    }
    return false;
}

https_client::https_client(const std::atomic<bool>& is_stopping) : inside_(std::make_unique<inside>(is_stopping)) {
    if (error_code ignored; inside_->can_verify) (void)inside_->tls.set_default_verify_paths(ignored);
}

https_client::~https_client() = default;

std::optional<https_answer> https_client::get(const std::string& origin, const std::string& target) {
    const auto deadline = check_clock::now() + time_limit;
    const auto url = boost::urls::parse_uri(origin);
    if (!url) return std::nullopt;
    std::string host = url->host_address();
    client_stream stream(inside_->context, inside_->tls);
    if (!inside_->connect(stream, host, url->has_port() ? url->port_number() : 443, deadline)) return std::nullopt;

    SSL* const tls = stream.native_handle();
    if (X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(tls), host.c_str()) != 1) {
        SSL_set1_host(tls, host.c_str());
        SSL_ctrl(tls, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, host.data());
    }
    const std::string request = "GET " + target + " HTTP/1.1\r\nHost: " + std::string(url->encoded_host_and_port()) +
        "\r\nUser-Agent: Sawt\r\nConnection: close\r\n\r\n";
    boost::beast::flat_buffer buffer;
    http::response_parser<http::string_body> parser;
    parser.body_limit(answer_bytes_max);
    blocking_steps steps(inside_->context, inside_->is_stopping, deadline);
    asio::ip::tcp::socket& socket = stream.next_layer();
    if (steps.run(socket, [&](auto done) { stream.async_handshake(client_stream::client, done); }) ||
        steps.run(socket, [&](auto done) { asio::async_write(stream, asio::buffer(request), done); }))
        return std::nullopt;
    const error_code failed = steps.run(socket, [&](auto done) { http::async_read(stream, buffer, parser, done); });
    if (failed && failed != http::error::body_limit) return std::nullopt;
    return https_answer{parser.get().result_int(), parser.get().body(),
        !inside_->can_verify || SSL_get_verify_result(tls) == X509_V_OK};
}

}  // namespace sawt::online
