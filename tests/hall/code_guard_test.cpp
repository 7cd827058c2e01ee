#include "server/api/code_guard.hpp"
#include "tests/catch.hpp"

#include <cstring>

using namespace sawt;
using hall::code_guard;

namespace {

const net::client_address hall_address = net::read_address("203.0.113.7");

// How many of the codes from 100000 on somebody learns in this time who asks without a pause.
int learnt_within(
    code_guard& guard, std::chrono::seconds time, const net::client_address& from, code_guard::moment now) {
    int learnt = 0;
    for (int i = 0; i < time.count() * 1000; ++i)
        learnt += guard.may_ask(from, std::to_string(100000 + i), false, now + std::chrono::milliseconds(i));
    return learnt;
}

}  // namespace

// All 900,000 codes were once tried in twenty seconds, on one connection.
TEST_CASE("who tries all codes learns one a second") {
    code_guard guard;
    const int learnt = learnt_within(guard, std::chrono::seconds(100), hall_address, {});
    CHECK(learnt >= 100);
    CHECK(learnt <= 100 + code_guard::at_once);
}

TEST_CASE("a right code is learnt no faster than a wrong one, and a hall that is in stays in") {
    code_guard guard;
    const code_guard::moment now{};
    CHECK(guard.may_ask(hall_address, "482913", true, now));
    learnt_within(guard, std::chrono::seconds(1), hall_address, now);
    const auto later = now + std::chrono::milliseconds(999);
    CHECK_FALSE(guard.may_ask(hall_address, "123456", true, later));
    for (int phone = 0; phone < 1000; ++phone) CHECK(guard.may_ask(hall_address, "482913", true, later));
    CHECK(guard.may_ask(net::read_address("198.51.100.1"), "123456", true, later));
    CHECK(guard.may_ask(hall_address, "123456", true, later + std::chrono::minutes(2)));
}

TEST_CASE("who has a whole network of IPv6 guesses no faster for it") {
    code_guard guard;
    learnt_within(guard, std::chrono::seconds(1), net::read_address("2001:db8::1"), {});
    CHECK_FALSE(guard.may_ask(net::read_address("2001:db8::2"), "123456", false, {}));
    CHECK_FALSE(guard.may_ask(net::read_address("2001:db8:0:ffff::2"), "123456", false, {}));
    CHECK(guard.may_ask(net::read_address("2001:db8:1::2"), "123456", false, {}));
}

TEST_CASE("questions from everywhere are not remembered without end") {
    code_guard guard;
    for (std::uint32_t i = 0; i < 250'000; ++i) {
        net::client_address from{};
        std::memcpy(from.data(), &i, sizeof i);
        REQUIRE(guard.may_ask(from, "482913", true, code_guard::moment{} + std::chrono::microseconds(i)));
    }
}
