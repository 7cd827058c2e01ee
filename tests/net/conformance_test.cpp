// The table of conformance_cases.hpp against sawt-echo, a real server over real sockets.
#include "tests/catch.hpp"
#include "tests/net/conformance_cases.hpp"
#include "tests/net/raw_client.hpp"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <stdexcept>
#include <utility>

using namespace sawt::test;

namespace {

class echo_server {
public:
    echo_server() {
        const char* const program = std::getenv("SAWT_ECHO");
        if (program == nullptr) throw std::runtime_error("SAWT_ECHO says which program to try: ctest sets it");
        int ends[2];
        if (::pipe(ends) != 0) throw std::runtime_error("no pipe");
        posix_spawn_file_actions_t actions;
        posix_spawn_file_actions_init(&actions);
        posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO);
        std::string name = program, option = "--listen", where = "127.0.0.1:0";
        char* const words[] = {name.data(), option.data(), where.data(), nullptr};
        const int failed = ::posix_spawn(&process_, program, &actions, nullptr, words, environ);
        posix_spawn_file_actions_destroy(&actions);
        ::close(ends[1]);
        std::string line;
        for (char c = 0; failed == 0 && ::read(ends[0], &c, 1) == 1 && c != '\n';) line += c;
        ::close(ends[0]);
        if (line.empty()) throw std::runtime_error(name + " does not start");
        port_ = static_cast<std::uint16_t>(std::stoi(line.substr(line.rfind(':') + 1)));
    }
    ~echo_server() {
        if (process_ > 0) end();
    }
    echo_server(const echo_server&) = delete;
    echo_server& operator=(const echo_server&) = delete;

    std::uint16_t port() const { return port_; }

    // 0 when all was well to the end; sanitizers speak up there.
    int end() {
        int status = -1;
        ::kill(process_, SIGTERM);
        ::waitpid(std::exchange(process_, 0), &status, 0);
        return status;
    }

private:
    pid_t process_ = 0;
    std::uint16_t port_ = 0;
};

// Bytes go out when they are sent, or the kernel would put small ones together again. And segments are as long as on a
// real network: one of loopback's holds more than the server gives to the kernel at a time, so each would wait for an
// acknowledgement that is in no hurry.
void as_on_a_network(int descriptor) {
    const int on = 1, segment_bytes = 1400;
    ::setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    ::setsockopt(descriptor, IPPROTO_TCP, TCP_MAXSEG, &segment_bytes, sizeof segment_bytes);
}

// What is wrong with the server's answer, or nothing. As soon as all has come that must come, the client says goodbye;
// then the server has to end.
std::string try_case(std::uint16_t port, const conformance_case& one, std::size_t chop) {
    raw_client client(port, 0, as_on_a_network);
    if (!ws_client(client, "/").open()) return "no upgrade";
    const std::string_view sent = one.sent;
    for (std::size_t at = 0; at < sent.size(); at += chop)
        if (!client.send(sent.substr(at, chop))) break;  // refused already
    const std::size_t close_bytes = one.close == 0 ? 0 : 4;
    std::string got;
    for (bool has_left = false; true;) {
        if (!has_left && got.size() >= one.back.size() + close_bytes) {
            client.send(client_frame(close_frame, close_payload(1000)));
            has_left = true;
        }
        try {
            const auto some = client.read_some();
            if (some.empty()) break;
            got += some;
        } catch (const std::runtime_error& error) {
            return error.what() + (" after this: " + difference(one.back, one.close, got));
        }
    }
    return difference(one.back, one.close == 0 ? 1000 : one.close, got);
}

}  // namespace

TEST_CASE("a server holds to RFC 6455 in every case, at once and byte by byte") {
    echo_server server;
    std::size_t runs = 0, failed = 0;
    each_conformance_case([&](const conformance_case& one) {
        const auto run = [&](std::size_t chop) {
            ++runs;
            const auto wrong = try_case(server.port(), one, chop);
            if (wrong.empty()) return;
            ++failed;
            UNSCOPED_INFO(one.name << ", " << chop << " bytes at a time: " << wrong);
        };
        run(one.chop > 0 ? one.chop : one.sent.size());
        if (one.sent.size() <= 2'000) run(1);
    });
    CHECK(failed == 0);
    CHECK(runs > 1'800);
    CHECK(server.end() == 0);
}

TEST_CASE("a thousand messages of each size come back one by one") {
    echo_server server;
    for (const int opcode : {text, binary}) {
        for (const std::size_t size : {0, 16, 64, 256, 1024, 4096}) {
            raw_client client(server.port(), 0, as_on_a_network);
            ws_client ws(client, "/");
            REQUIRE(ws.open());
            const auto sent = client_frame(opcode, std::string(size, '*'));
            std::size_t good = 0;
            for (int i = 0; i < 1000 && client.send(sent); ++i) {
                const auto back = ws.next();
                if (back && back->opcode == opcode && back->payload == std::string(size, '*')) ++good;
            }
            CHECK(good == 1000);
        }
    }
    CHECK(server.end() == 0);
}
