// Says every WebSocket message again, on the server's own connections, so that conformance suites can try them: the one
// of this project (conformance_test.cpp) and those of others.
#include "tests/net/conformance_cases.hpp"

#include "server/net/http_server.hpp"
#include "server/net/websocket.hpp"
#include "server/platform/process.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>

#include <csignal>
#include <iostream>
#include <memory>

namespace {

using namespace sawt::net;

class echo final : public conversation {
public:
    explicit echo(websocket& socket) : socket_(socket) {}
    void on_text(std::string_view text) override { socket_.send(text); }
    void on_binary(std::string_view bytes) override { socket_.send_binary(bytes); }
    void on_bad(std::uint16_t) override {}
    void on_behind() override { socket_.close(1008, "read what is sent, then ask for more"); }
    void on_closed() override {}

private:
    websocket& socket_;
};

class echo_site final : public site {
public:
    void serve(request, std::function<void(response)> answer) override {
        response nothing;
        nothing.status = 404;
        nothing.type = "text/plain; charset=utf-8";
        nothing.body = "Only WebSocket messages are answered here.\n";
        answer(std::move(nothing));
    }
    bool takes_sockets(std::string_view) const override { return true; }
    std::unique_ptr<conversation> connected(const request&, websocket& socket, std::size_t) override {
        return std::make_unique<echo>(socket);
    }
};

}  // namespace

int main(int count, char** words) {
    if (count != 3 || std::string_view(words[1]) != "--listen") {
        std::cerr << "sawt-echo: where? sawt-echo --listen 127.0.0.1:9001\n";
        return 2;
    }
    sawt::platform::ignore_write_signals();
    http_limits limits;
    limits.message_bytes_max = sawt::test::echo_bytes_max;
    limits.takes_binary = true;
    echo_site site;
    boost::asio::io_context core(1);
    http_server server({&core}, site, limits, "http://hall.example");
    const auto where = server.listen(words[2]);
    if (const auto* wrong = std::get_if<http_server::listen_problem>(&where)) {
        std::cerr << "sawt-echo: " << wrong->text << '\n';
        return 1;
    }
    boost::asio::signal_set signals(core, SIGTERM, SIGINT);
    signals.async_wait([&](const boost::system::error_code&, int) { core.stop(); });
    std::cout << "listening on " << std::get<std::string>(where) << std::endl;
    core.run();
}
