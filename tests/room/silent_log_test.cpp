// A log that neither answers nor fails, and onlookers who must not keep the room from it.
#include "tests/room/bench.hpp"

using namespace sawt;
using namespace sawt::test;

namespace {
const std::string three_dots = R"({"points":{"a":3}})";
}

// With a frozen disk the desk read "saving" after 18 s, and each ballot that was sent again stayed in memory.
TEST_CASE("a log that is silent is said to be, takes nothing more, and all goes on when it answers") {
    bench b;
    b.open();
    const member_id desk = b.facilitator(), phone = b.voter();
    b.flush();
    b.casts(phone, "ballot-1", three_dots);
    b.pass(1400);
    CHECK(b.hall.saving());
    b.pass(200);
    CHECK(b.last(desk, "room")["saving"] == false);

    const member_id late = b.voter();
    b.casts(phone, "ballot-1", three_dots);
    b.casts(late, "ballot-2", three_dots);
    b.acts(desk, "close-1-1", R"("do":"close","item":"priorities")");
    for (const member_id who : {phone, late, desk}) {
        CHECK(b.last(who, "refused")["reason"] == "not-saving");
        CHECK(b.last(who, "refused")["retry"] == true);
    }
    CHECK(b.proposed.size() == 1);

    b.flush();
    CHECK(b.last(phone, "receipt")["id"] == "ballot-1");
    CHECK(b.last(desk, "room")["saving"] == true);
    CHECK(b.hall.state().voters() == 2);  // also who came meanwhile
}

TEST_CASE("a message that comes a thousand times while it waits is kept once, and the phone keeps its ballot") {
    bench b;
    b.open();
    const member_id phone = b.voter();
    b.flush();
    for (int i = 0; i < 1000; ++i) b.casts(phone, "ballot-1", three_dots);
    CHECK(b.proposed.size() == 1);
    CHECK(b.last(phone, "refused")["reason"] == "too-busy");
    CHECK(b.last(phone, "refused")["retry"] == true);
    b.flush();
    CHECK(b.got(phone, "receipt").size() == room::room::waiting_max);
}

TEST_CASE("a node that stood still takes nothing until a look that began after it woke") {
    bench b;
    b.hall.confirmed(b.now, b.now);
    b.now += 5000;
    b.hall.confirmed(b.now - 10, b.now);
    CHECK_FALSE(b.hall.saving());
    const member_id phone = b.voter();
    b.casts(phone, "ballot-1", three_dots);
    CHECK(b.last(phone, "refused")["reason"] == "not-saving");  // and not "not-open", which it cannot know
    b.hall.confirmed(b.now + 50, b.now + 60);
    CHECK(b.hall.saving());
}

TEST_CASE("onlookers make the room count nothing") {
    bench b;
    b.open();
    b.acts(b.facilitator(), "reveal-1", R"("do":"reveal","item":"priorities")");
    b.flush();
    const std::int64_t before = b.watch;  // which each count looks at
    for (int i = 0; i < 20; ++i) {
        b.casts(b.voter(), "ballot-1", three_dots);
        b.flush();
        const std::int64_t welcomed = b.watch;
        CHECK(json::parse(b.hall.results(false))["items"][0]["rounds"][0]["ballots"] == i + 1);
        CHECK(b.watch == welcomed);
    }
    CHECK(b.watch > before);
}

TEST_CASE("a pause does not bring back the group that an older tab had chosen") {
    bench b;
    b.open();
    const member_id old = b.voter("tanneries");
    const json token = b.last(old, "welcome")["you"]["token"];
    b.joins(json{{"type", "hello"}, {"role", "voter"}, {"token", token}, {"group", "designers"}}.dump());
    b.pass(2000);
    REQUIRE_FALSE(b.hall.saving());
    b.flush();
    CHECK(b.hall.state().voters_of("designers") == 1);
}
