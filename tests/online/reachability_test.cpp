#include "server/online/reachability.hpp"
#include "server/online/tunnel_program.hpp"
#include "tests/catch.hpp"

using namespace sawt::online;
using namespace std::chrono_literals;

namespace {
constexpr reachability::time began{};
constexpr const char* mine = "https://mine.example.test";
constexpr const char* other = "https://other.example.test";
}  // namespace

TEST_CASE("an address is read from the lines of tunnel programs, but never from inside a URL") {
    for (const char* line : {"INF |  https://mine.example.test   |", "t=1 lvl=info url=https://mine.example.test",
             "mine.example.test tunneled with tls termination, https://mine.example.test",
             R"({"docs":"https://other.example.test/a","url":"https://mine.example.test/"})",
             "See https://other.example.test/terms, then open https://mine.example.test."})
        CHECK(address_in(line) == mine);
    for (const char* line : {"dest=https://mine.example.test/x?ref=https://other.example.test",
             "dest=http://localhost:8080/x?a=1,https://other.example.test", "GET /x?ref=https://other.example.test 404",
             R"({"dest":"https://mine.example.test/\"https://other.example.test"})", "://", "https://"})
        CHECK(address_in(line).empty());
}

TEST_CASE("a printed address is published only once it leads back, and later output is ignored") {
    reachability state("", began);
    state.program_printed(other, began);
    state.program_printed(mine, began + 1s);
    state.checked(other, check_result::wrong_answer, began);
    state.participant_arrived();
    CHECK(state.status(began + 2s).state == access_state::connecting);
    CHECK(state.status(began + 2s).published.empty());
    state.checked(mine, check_result::reached, began);
    state.checked(other, check_result::wrong_answer, began);
    state.program_printed(other, began + 3s);
    state.checked(other, check_result::reached, began);
    CHECK(state.status(began + 4s) == address_status{access_state::connected, "", mine, mine, "", ""});
}

TEST_CASE("addresses are taken only while the program starts, even if none could be checked") {
    reachability state("", began);
    CHECK(state.status(began + 11s).cause == "no-address");
    state.program_printed(mine, began + 5min);  // after the user has approved something
    state.program_printed(other, began + 6min);
    CHECK(state.addresses_to_check(began + 7min) == std::vector<std::string>{mine});
}

TEST_CASE("where this computer cannot check, the phone's test decides") {
    const check_result result = GENERATE(check_result::no_answer, check_result::untrusted);
    reachability state("", began);
    state.program_printed(mine, began);
    state.checked(mine, result, began);
    CHECK(state.status(began + 31s).state == access_state::unconfirmed);
    CHECK(state.status(began + 31s).published.empty());
    state.tested(mine);
    for (int check = 0; check < 3; ++check) state.checked(mine, result, began);
    CHECK(state.status(began + 30s).state == access_state::connected);
}

TEST_CASE("two failed checks in a row are a cut, and one that succeeds ends it") {
    reachability state(mine, began);
    state.checked(mine, check_result::reached, began);
    state.checked(mine, check_result::no_answer, began);
    CHECK(state.status(began + 1s).state == access_state::connected);
    CHECK(state.pause_between_checks(began + 1s) == 0s);
    state.checked(mine, check_result::no_answer, began);
    CHECK(state.status(began + 2s) == address_status{access_state::down, "no-answer", mine, mine, "", ""});
    state.checked(mine, check_result::reached, began);
    CHECK(state.status(began + 3s).state == access_state::connected);
}

TEST_CASE("a restart at another address waits for the user") {
    reachability state("", began);
    state.program_printed(mine, began);
    state.checked(mine, check_result::reached, began);
    state.program_ended("lost");
    CHECK(state.status(began + 1s).message == "lost");
    state.program_started(began + 2s);
    state.program_printed(other, began + 2s);
    CHECK_FALSE(state.accept(other));
    state.checked(other, check_result::reached, began);
    state.checked(mine, check_result::wrong_answer, began);
    CHECK(state.status(began + 3s) == address_status{access_state::down, "address-changed", other, mine, other, ""});
    CHECK_FALSE(state.accept(mine));
    CHECK(state.accept(other));
    CHECK(state.status(began + 3s) == address_status{access_state::connected, "", other, other, "", ""});
}

TEST_CASE("the greeting of a program that keeps failing is never the address") {
    reachability state("", began);
    state.program_ended("Permission denied");
    state.program_started(began + 1s);
    state.program_printed(other, began + 1s);
    CHECK(state.status(began + 2s) ==
        address_status{access_state::down, "program-ended", "", "", "", "Permission denied"});
}

TEST_CASE("a printed name is not looked up before it can exist") {
    reachability state("", began);
    state.program_printed(mine, began + 1s);
    state.program_printed("https://192.0.2.1:8443", began + 1s);
    CHECK(state.addresses_to_check(began + 20s) == std::vector<std::string>{"https://192.0.2.1:8443"});
    CHECK(state.status(began + 20s).state == access_state::connecting);
    CHECK(state.addresses_to_check(began + 21s).size() == 2);
}

TEST_CASE("an idle tunnel stays well within 20,000 requests a month, whether it is up or down") {
    reachability state(mine, began);
    state.checked(mine, GENERATE(check_result::reached, check_result::wrong_answer), began);
    CHECK(24h * 31 / state.pause_between_checks(began + 1h) < 15'000);
    state.in_use(began + 1h);
    CHECK(state.pause_between_checks(began + 1h + 10s) == 5s);
}

TEST_CASE("the program is restarted once its address has led elsewhere for half a minute") {
    const bool is_fixed = GENERATE(false, true);
    reachability state(is_fixed ? mine : "", began);
    state.program_printed(mine, began);
    state.checked(mine, check_result::reached, began + 20s);
    for (const auto at : {60s, 65s}) state.checked(mine, check_result::wrong_answer, began + at);
    CHECK_FALSE(state.needs_restart(began + 89s));
    CHECK(state.needs_restart(began + 90s) == !is_fixed);
    state.checked(mine, check_result::no_answer, began + 91s);
    CHECK_FALSE(state.needs_restart(began + 200s));
}

TEST_CASE("of two addresses that lead here, the user chooses one") {
    reachability state("", began);
    state.program_printed(mine, began);
    state.program_printed(other, began);
    state.checked(mine, check_result::wrong_answer, began + 20s);
    state.checked(other, check_result::reached, began + 21s);
    CHECK(state.status(began + 21s).published.empty());
    state.checked(mine, check_result::reached, began + 22s);
    CHECK(state.status(began + 22s) ==
        address_status{access_state::down, "several-addresses", "", "", "", "", {mine, other}});
    CHECK(state.accept(mine));
    CHECK(state.status(began + 23s) == address_status{access_state::connected, "", mine, mine, "", ""});
}

TEST_CASE("an earlier address from the data folder is not called unless the program prints it") {
    reachability state("", began, other);
    CHECK(state.addresses_to_check(began + 1min).empty());
    state.program_printed(other, began + 1min);
    state.checked(other, check_result::reached, began + 2min);
    CHECK(state.status(began + 2min).state == access_state::connected);
}
