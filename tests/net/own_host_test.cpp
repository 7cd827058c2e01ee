#include "server/net/http_date.hpp"
#include "server/net/http_head.hpp"
#include "tests/catch.hpp"
#include "tests/net/raw_client.hpp"
#include "tests/net/running_server.hpp"

using namespace sawt;
using namespace sawt::test;

namespace {

http_answer ask(std::uint16_t port, const std::string& path, const std::string& host, const std::string& more = {}) {
    raw_client client(port);
    client.send("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\n" + more + "\r\n");
    return http_reader(client).next().value_or(http_answer{});
}

unsigned socket(std::uint16_t port, const std::string& host, const std::string& origin) {
    return ask(port, "/ws/echo", host,
        "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13\r\n"
        "Origin: " +
            origin + "\r\n")
        .status;
}

}  // namespace

TEST_CASE("ours are names that nobody outside can own, and the one we were told") {
    constexpr const char* told = "https://vote.example.org";
    for (const char* host :
        {"127.0.0.1:8080", "192.168.1.7", "[::1]:8080", "[fe80::1]", "localhost:8080", "laptop", "sawt_upstream",
            "laptop.local", "Laptop.LAN:8080", "hall.home.arpa", "vote.example.org", "VOTE.example.org:443"}) {
        CAPTURE(host);
        CHECK(net::is_own_host(host, told));
    }
    for (const char* host : {"evil.example", "vote.example.org.evil.example", "example.org", "127.0.0.1.evil.example",
             "local.evil.example", "evil-local.example", ".local", "", "a b", "notvote.example.org"}) {
        CAPTURE(host);
        CHECK_FALSE(net::is_own_host(host, told));
    }
    CHECK_FALSE(net::is_own_host("vote.example.org", ""));
}

TEST_CASE("a public address is a scheme and a host") {
    CHECK(net::read_origin("https://vote.example.org") == "https://vote.example.org");
    CHECK(net::read_origin("HTTPS://Vote.Example.org:8443//") == "https://vote.example.org:8443");
    CHECK(net::read_origin("http://198.18.0.1/") == "http://198.18.0.1");
    for (const char* wrong :
        {"", "vote.example.org", "https://", "https:///", "https://host/vote/", "https://host/vote", "https://host?x",
            "https://host#x", "https://me@host", "ftp://host", "https://a b", "https://host:port"}) {
        CAPTURE(wrong);
        CHECK_FALSE(net::read_origin(wrong));
    }
}

TEST_CASE("a page whose own name was pointed at this machine learns nothing") {
    running_server running;  // told to be http://hall.example
    for (const char* host : {"evil.example", "hall.example.evil.example"}) {
        CAPTURE(host);
        const std::string origin = std::string("http://") + host;
        CHECK(socket(running.port(), host, origin) == 421);
        const auto answer = ask(running.port(), "/echo", host);
        CHECK(answer.status == 421);
        CHECK(answer.body.find(R"("reason":"wrong-host")") != std::string::npos);
        const auto page =
            ask(running.port(), "/482913", host, "Accept: text/html,*/*;q=0.8\r\nAccept-Language: ar\r\n");
        CHECK(page.field("Content-Type") == "text/html; charset=utf-8");
        CHECK(page.body.find(R"(<html lang="ar" dir="rtl">)") != std::string::npos);
    }
}

TEST_CASE("monitors may use any name for the node, on their three paths only") {
    running_server running;
    for (const char* path : {"/healthz", "/readyz", "/metrics"}) {
        CAPTURE(path);
        CHECK(ask(running.port(), path, "node1.example.org:8080").status ==
            ask(running.port(), path, "localhost").status);
        CHECK(ask(running.port(), path + std::string("/../echo"), "node1.example.org:8080").status == 421);
    }
}

TEST_CASE("responses carry the date, errors included") {
    CHECK(net::http_date(std::chrono::sys_seconds(std::chrono::seconds(784111777))) == "Sun, 06 Nov 1994 08:49:37 GMT");
    CHECK(
        net::http_date(std::chrono::sys_seconds(std::chrono::seconds(1709251199))) == "Thu, 29 Feb 2024 23:59:59 GMT");
    running_server running;
    for (const char* host : {"localhost", "evil.example"}) {
        const auto now = [] { return std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now()); };
        auto second = now();
        const std::string date = ask(running.port(), "/echo", host).field("Date");
        const auto last = now();
        while (second < last && net::http_date(second) != date) second += std::chrono::seconds(1);
        CHECK(date == net::http_date(second));
    }
}

TEST_CASE("behind a proxy that asks under a name of its own, the public page gets in and no other") {
    running_server running;
    for (const char* host : {"127.0.0.1:8080", "sawt_upstream", "hall.example"}) {
        CAPTURE(host);
        CHECK(socket(running.port(), host, "http://hall.example") == 101);
        CHECK(socket(running.port(), host, "http://evil.example") == 403);
        CHECK(socket(running.port(), host, "http://hall.example.evil.example") == 403);
        CHECK(socket(running.port(), host, "null") == 403);
    }
    const auto page = ask(running.port(), "/482913", "127.0.0.1:8080");
    CHECK(page.field("Content-Security-Policy").find(" ws://hall.example;") != std::string::npos);
}

TEST_CASE("phones that ask whether there is internet are kept on the Wi-Fi") {
    struct trial {
        const char* host;
        const char* path;
        unsigned status;
        const char* body;
    };
    running_server running;
    const auto t = GENERATE(values<trial>({
        {"connectivitycheck.gstatic.com", "/generate_204", 204, ""},
        {"captive.apple.com", "/hotspot-detect.html", 200, "<BODY>Success</BODY>"},
        {"www.msftconnecttest.com", "/connecttest.txt", 200, "Microsoft Connect Test"},
        {"detectportal.firefox.com", "/success.txt?ipv4", 200, "success"},
        {"captive.apple.com", "/", 421, ""},
    }));
    CAPTURE(t.host, t.path);
    const auto answer = ask(running.port(), t.path, t.host);
    CHECK(answer.status == t.status);
    CHECK(answer.body.find(t.body) != std::string::npos);
    CHECK(answer.field("Location").empty());
}
