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
    state.checked(other, check_result::wrong_answer);
    state.participant_arrived();
    CHECK(state.status(began + 2s).state == access_state::connecting);
    CHECK(state.status(began + 2s).published.empty());
    state.checked(mine, check_result::reached);
    state.program_printed(other, began + 3s);
    state.checked(other, check_result::reached);
    CHECK(state.status(began + 4s) == address_status{access_state::connected, "", mine, mine, "", ""});
}

TEST_CASE("addresses are taken only while the program starts, even if none could be checked") {
    reachability state("", began);
    CHECK(state.status(began + 11s).cause == "no-address");
    state.program_printed(mine, began + 5min);  // after the user has approved something
    state.program_printed(other, began + 6min);
    CHECK(state.addresses_to_check() == std::vector<std::string>{mine});
}

TEST_CASE("where this computer cannot check, the phone's test decides") {
    const check_result result = GENERATE(check_result::no_answer, check_result::untrusted);
    reachability state("", began);
    state.program_printed(mine, began);
    state.checked(mine, result);
    CHECK(state.status(began + 11s).state == access_state::unconfirmed);
    CHECK(state.status(began + 11s).published.empty());
    state.tested(mine);
    for (int check = 0; check < 3; ++check) state.checked(mine, result);
    CHECK(state.status(began + 30s).state == access_state::connected);
}

TEST_CASE("two failed checks in a row are a cut, and one that succeeds ends it") {
    reachability state(mine, began);
    state.checked(mine, check_result::reached);
    state.checked(mine, check_result::no_answer);
    CHECK(state.status(began + 1s).state == access_state::connected);
    CHECK(state.pause_between_checks(began + 1s) == 0s);
    state.checked(mine, check_result::no_answer);
    CHECK(state.status(began + 2s) == address_status{access_state::down, "no-answer", mine, mine, "", ""});
    state.checked(mine, check_result::reached);
    CHECK(state.status(began + 3s).state == access_state::connected);
}

TEST_CASE("a restart at another address waits for the user") {
    reachability state("", began);
    state.program_printed(mine, began);
    state.checked(mine, check_result::reached);
    state.program_ended("lost");
    CHECK(state.status(began + 1s).message == "lost");
    state.program_started(began + 2s);
    state.program_printed(other, began + 2s);
    CHECK_FALSE(state.accept(other));
    state.checked(other, check_result::reached);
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
