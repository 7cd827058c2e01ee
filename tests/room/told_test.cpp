// Small promises about what a room writes down and tells, each of which was once broken without a test noticing.
#include "tests/room/bench.hpp"

using namespace sawt;
using namespace sawt::test;

TEST_CASE("a close names its round and ends the countdown, so a vote that is opened again stays open") {
    bench b;
    b.open();
    const member_id desk = b.facilitator();
    b.acts(desk, "count-1-1", R"("do":"countdown","item":"priorities","seconds":2,"then":"close")");
    b.acts(desk, "close-1-1", R"("do":"close","item":"priorities")");
    b.flush();
    CHECK(json::parse(b.lines().back())["round"] == 1);
    CHECK_FALSE(b.hall.state().find("priorities")->ends);
    b.acts(desk, "open-1-2", R"("do":"open","item":"priorities")");
    b.flush();
    b.pass(4000);
    b.flush();
    CHECK(b.hall.state().find("priorities")->now().status == item_status::open);
}

TEST_CASE("a desk that comes is told of all who have joined, and of each voter once however often they changed") {
    bench b;
    b.open();
    const member_id phone = b.voter();
    b.casts(phone, "ballot-1", R"({"points":{"a":3}})");
    b.casts(phone, "ballot-2", R"({"points":{"a":3}})");
    b.flush();
    b.facilitator();
    b.voter();
    b.flush();
    const json welcome = b.last(b.facilitator(), "welcome");
    CHECK(welcome["tallies"][0]["attendance"]["of"] == 2);
    CHECK(welcome["room"]["groups"][1]["voted"] == 1);
}

TEST_CASE("phones hear nothing of a vote that was never shown") {
    bench b;
    const member_id phone = b.voter(), desk = b.facilitator();
    b.acts(desk, "amend-1-1", R"("do":"amend","item":"priorities","text":"other words")");
    b.flush();
    CHECK_FALSE(b.got(desk, "tally").empty());
    CHECK(b.got(phone, "tally").empty());
}

TEST_CASE("where two are adopted, a group without which the second would be another has swayed the vote") {
    json file = json::parse(plan);
    file["settings"]["group_limit"] = 1;
    file["items"][1]["params"]["seats"] = 2;
    file["items"][1]["options"].push_back({{"id", "c"}, {"text", "ج"}});
    bench b(file.dump());
    const member_id tanner = b.voter(), designer = b.voter("designers");
    b.open();
    b.casts(tanner, "ballot-1", R"({"points":{"a":3,"b":2}})");
    b.casts(designer, "ballot-1", R"({"points":{"a":3,"c":1}})");
    b.acts(b.facilitator(), "close-1-1", R"("do":"close","item":"priorities")");
    b.flush();
    const item_state& vote = *b.hall.state().find("priorities");
    CHECK(b.hall.state().count(vote, vote.now()).swayed_by == std::vector<std::vector<std::string>>{{"tanneries"}});
}
