#include "server/hall/count_schedule.hpp"
#include "tests/catch.hpp"

TEST_CASE("rooms take turns at counting, a room that is alone does not wait, and no room waits long") {
    using std::chrono::microseconds, std::chrono::milliseconds, sawt::hall::count_schedule;
    count_schedule schedule;
    auto now = count_schedule::clock::time_point() + std::chrono::hours(1);
    const auto wait_ms = [&](microseconds cost) { return (schedule.reserve(now, cost) - now) / milliseconds(1); };
    CHECK(wait_ms(microseconds(500)) == 0);
    CHECK(wait_ms(milliseconds(900)) == 5);
    CHECK(wait_ms(microseconds(500)) == 15);
    for (int i = 0; i < 1000; ++i) wait_ms(milliseconds(1));
    CHECK(wait_ms(milliseconds(1)) == count_schedule::wait_max.count());
    now += std::chrono::seconds(1);
    CHECK(wait_ms(milliseconds(1)) == 0);
}
