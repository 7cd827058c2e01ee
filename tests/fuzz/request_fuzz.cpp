// Everything that a client can send on one connection: HTTP requests, an upgrade and WebSocket frames. The input goes
// through the server's real connection code over a socket pair. The connection must answer in HTTP, end when the client
// has finished, and give back what it held.
#include "server/net/fan_out.hpp"
#include "server/net/http_session.hpp"
#include "server/net/socket_loop.hpp"
#include "server/net/static_site.hpp"
#include "server/net/typed_address.hpp"
#include "server/net/url.hpp"

#include <array>
#include <cstdio>
#include <cstdlib>

#include <sys/socket.h>
#include <unistd.h>

namespace {

using namespace sawt::net;

void require(bool holds, const char* what) {
    if (holds) return;
    std::fprintf(stderr, "violated: %s\n", what);
    std::abort();
}

// The first letter of a message says what to do with it.
class scripted_client final : public conversation {
public:
    scripted_client(websocket& socket, fan_out& everyone, int& open)
        : socket_(socket), everyone_(everyone), open_(open) {
        ++open_;
        everyone_.add(socket_);
    }
    void on_text(std::string_view text) override {
        require(text.size() <= 1024, "a message is within the limit");
        if (text.starts_with('c')) return socket_.close(4400, text);
        if (text.starts_with('a')) return socket_.send_away(4503, text);
        if (text.starts_with('b')) return everyone_.tell(text.substr(1, 1), framed(text));
        if (text.starts_with('d')) socket_.drop_unsent();
        socket_.send(text.starts_with('l') ? std::string(20'000, 'l') : std::string(text));
    }
    void on_bad(std::uint16_t code) override { socket_.close(code, "bad"); }
    void on_behind() override { socket_.close(4413, "slow"); }
    void on_closed() override { --open_; }

private:
    websocket& socket_;
    fan_out& everyone_;
    int& open_;
};

struct fuzzed_site final : site {
    void serve(request asked, std::function<void(response)> answer) override {
        require(asked.path.starts_with('/'), "a path starts with a slash");
        for (const auto& [name, value] : parse_fields(asked.query + "&" + asked.body))
            require(query_value("v=" + percent_encode(value), "v") == value, "a value survives encoding");
        (void)parse_fields(asked.cookies, ';');
        response made;
        if (!serve_page(asked, made) && !serve_lost(asked, made)) made.headers.emplace_back("X-Body", asked.body);
        answer(std::move(made));
    }
    bool takes_sockets(std::string_view path) const override { return path.starts_with("/ws"); }
    std::unique_ptr<conversation> connected(const request&, websocket& socket, std::size_t) override {
        return std::make_unique<scripted_client>(socket, everyone, open);
    }

    fan_out everyone;
    int open = 0;
};

// Runs the server until it has nothing left to do, and collects what it sends.
void settle(boost::asio::io_context& context, int client, std::string& received) {
    std::array<char, 65'536> buffer;
    for (bool busy = true; busy;) {
        context.restart();
        busy = context.poll() > 0;
        for (ssize_t got = 0; (got = ::read(client, buffer.data(), buffer.size())) > 0; busy = true)
            received.append(buffer.data(), static_cast<std::size_t>(got));
    }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    boost::asio::io_context context(1);
    fuzzed_site site;
    const http_limits limits{
        .body_bytes_max = 1024, .head_bytes_max = 2048, .message_bytes_max = 1024, .io_uring = false};
    const std::shared_ptr<house> shared(new house{site, limits, "http://hall.example", {}});
    const auto home = std::make_shared<core>(context, 0, shared);
    std::array<int, 2> ends{};
    require(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data()) == 0, "a socket pair is available");
    serve_connection(
        home, plain_stream(context, boost::asio::ip::tcp::v4(), ends[0]), place(shared, read_address("127.0.0.1")));

    // The server sees the input in pieces that end after an empty line, as a client waits for the upgrade's answer.
    std::string received;
    for (std::string_view rest(reinterpret_cast<const char*>(data), size); !rest.empty();) {
        const std::string_view piece = rest.substr(0, std::min(rest.find("\r\n\r\n"), rest.size()) + 4);
        rest.remove_prefix(piece.size());
        ::send(ends[1], piece.data(), piece.size(), MSG_NOSIGNAL);
        settle(context, ends[1], received);
    }
    ::shutdown(ends[1], SHUT_WR);
    settle(context, ends[1], received);
    ::close(ends[1]);

    require(received.empty() || received.starts_with("HTTP/1.1 "), "the answer is HTTP");
    require(site.open == 0, "each conversation is closed once");
    require(shared->connections == 0, "the connection has ended");
    return 0;
}
