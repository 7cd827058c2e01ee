#include "server/net/load_control.hpp"
#include "tests/catch.hpp"

#include <algorithm>
#include <vector>

using namespace std::chrono_literals;
using sawt::net::load_control;

namespace {

using duration = load_control::clock::duration;

// A core with a simulated clock.
struct simulated_core {
    load_control load;
    load_control::clock::time_point now{1h};
    std::size_t sockets = 10'000;
    bool is_broadcasting = true;

    void sample(duration late) {
        now += load_control::sample_period + late;
        if (is_broadcasting) load.note_broadcast();
        load.add_sample(late, sockets, now);
    }
    void run(duration time, duration late) {
        for (const auto end = now + time; now < end;) sample(late);
    }
    // How many of these clients, all arriving now, come in.
    int admitted_of(int clients) {
        int admitted = 0;
        for (int i = 0; i < clients; ++i) admitted += load.admit(now) ? 0 : 1;
        return admitted;
    }
};

}  // namespace

TEST_CASE("a core that keeps up broadcasts at full speed and admits everybody") {
    simulated_core core;
    core.run(60s, 3ms);
    CHECK(core.load.lag() == 3ms);
    CHECK(core.load.send_spacing() == 0us);
    CHECK(core.admitted_of(50'000) == 50'000);
}

TEST_CASE("broadcasts slow down before anybody is told to wait, and recover") {
    simulated_core core;
    core.run(20s, 8ms);
    CHECK(core.load.send_spacing() == load_control::send_spacing_max);
    CHECK(core.admitted_of(50'000) == 50'000);
    core.run(4s, 0ms);
    CHECK(core.load.send_spacing() == 0us);
}

TEST_CASE("a rush of new connections does not slow down the broadcasts that follow it") {
    simulated_core core;
    core.is_broadcasting = false;
    core.run(3s, 40ms);
    CHECK(core.load.send_spacing() == 0us);
}

TEST_CASE("one long stall counts for its whole length, and is soon forgotten") {
    simulated_core core;
    core.run(100ms, 0ms);
    core.sample(200ms);
    CHECK(core.load.lag() > 50ms);  // the mean of the samples alone is under 20
    CHECK(core.load.send_spacing() <= 10us);
    core.run(5s, 0ms);
    CHECK(core.load.send_spacing() == 0us);
    CHECK_FALSE(core.load.limits_admission());
}

TEST_CASE("an overloaded core keeps admitting some clients, and spreads the return of the others") {
    simulated_core core;
    core.run(2s, 80ms);
    const int first = core.admitted_of(100);
    CHECK(first >= 20);
    CHECK(first <= 30);

    core.now += 20s;
    core.admitted_of(first);
    std::vector<std::chrono::milliseconds> waits(2000);
    for (auto& wait : waits) wait = core.load.admit(core.now).value_or(0ms);
    CHECK(waits.front() == 500ms);
    CHECK(waits[100] == 1500ms);  // a hundred a second
    CHECK(std::ranges::is_sorted(waits));
    CHECK(waits.back() == load_control::retry_max);
}

TEST_CASE("a small room is never told to wait") {
    simulated_core core;
    core.sockets = load_control::limited_sockets_min - 1;
    core.run(10s, 500ms);
    CHECK(core.admitted_of(1000) == 1000);
}

TEST_CASE("the spacing settles where the core keeps up") {
    // Sends take 10 microseconds, and a lag builds up once they need more than a tenth of the time.
    simulated_core core;
    const auto lag = [&] { return core.load.send_spacing() < 100us ? 15000us : 1500us; };
    for (const auto end = core.now + 5s; core.now < end;) core.sample(lag());
    for (const auto end = core.now + 60s; core.now < end;) {
        core.sample(lag());
        REQUIRE(core.load.send_spacing() > 90us);
        REQUIRE(core.load.send_spacing() < 130us);
    }
}
