#include "server/net/websocket_frame.hpp"
#include "tests/catch.hpp"

using namespace sawt;

TEST_CASE("what a server sends has the shortest length and no mask") {
    const auto frame = [](std::size_t size) {
        std::string to = "before ";
        net::append_frame(to, net::opcode::binary, std::string(size, 'x'));
        return to.substr(7, to.size() - 7 - size);
    };
    CHECK(frame(0) == std::string("\x82\x00", 2));
    CHECK(frame(125) == "\x82\x7d");
    CHECK(frame(126) == std::string("\x82\x7e\x00\x7e", 4));
    CHECK(frame(65'535) == "\x82\x7e\xff\xff");
    CHECK(frame(65'536) == std::string("\x82\x7f\x00\x00\x00\x00\x00\x01\x00\x00", 10));
}

TEST_CASE("the reason of a close is cut between characters") {
    CHECK(net::fit_close_reason("stopping") == "stopping");
    CHECK(net::fit_close_reason(std::string(123, 'r')) == std::string(123, 'r'));
    CHECK(net::fit_close_reason(std::string(124, 'r')) == std::string(123, 'r'));
    CHECK(net::fit_close_reason(std::string(121, 'r') + "ص.") == std::string(121, 'r') + "ص");
    CHECK(net::fit_close_reason(std::string(122, 'r') + "ص") == std::string(122, 'r'));
    CHECK(net::fit_close_reason(std::string(120, 'r') + "🗳") == std::string(120, 'r'));
}
