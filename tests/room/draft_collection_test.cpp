// How long a close waits for the ballots that phones have ready, on one node and on several.
#include "tests/room/commands.hpp"

namespace sawt::test::draft_collection {

namespace {

struct open_vote : bench {
    open_vote() { open(); }

    void report(member_id who, const json& items) { says(who, json{{"type", "drafts"}, {"items", items}}.dump()); }
    void close() { acts(desk, "close-1-1", R"("do":"close","item":"priorities")"); }

    bool is_closed_after(std::int64_t ms) {
        pass(ms);
        flush();
        return hall.state().find("priorities")->now().status == item_status::closed;
    }

    member_id desk = facilitator();
    member_id holder = phone(*this, 1, {{"group", "tanneries"}});
    member_id other = phone(*this, 2);
};

const json this_vote = json::array({"priorities"});

}  // namespace

TEST_CASE("a close does not wait if nobody holds a draft") {
    open_vote day;
    day.report(day.holder, this_vote);
    if (GENERATE(true, false))
        day.report(day.holder, json::array());
    else
        day.hall.leave(day.holder);
    day.close();
    CHECK(day.is_closed_after(0));
}

TEST_CASE("a close asks only those who hold a draft, and counts their ballots") {
    open_vote day;
    day.report(day.holder, this_vote);
    day.close();
    CHECK_FALSE(day.is_closed_after(1000));
    CHECK(day.got(day.holder, "collect").size() == 1);
    CHECK(day.got(day.other, "collect").empty());
    CHECK(vote(day, day.holder, "priorities", {{"points", {{"a", 3}, {"b", 2}}}})["type"] == "receipt");
    day.report(day.holder, json::array());
    CHECK(day.is_closed_after(room::room::tick_ms));
    CHECK(day.hall.state().find("priorities")->now().ballots.size() == 1);
}

TEST_CASE("a close waits at most four seconds for a phone that does not answer") {
    open_vote day;
    day.report(day.holder, this_vote);
    day.close();
    CHECK_FALSE(day.is_closed_after(3000));
    CHECK(day.is_closed_after(1000));
    CHECK(last_answer(day, day.desk, "close-1-1")["type"] == "receipt");
}

TEST_CASE("a close waits for a draft on another node, which asks for it") {
    open_vote here, there;
    there.report(there.holder, this_vote);
    here.hall.present_elsewhere({there.hall.present_here()});
    here.close();
    CHECK_FALSE(here.is_closed_after(1000));

    there.hall.present_elsewhere({here.hall.present_here()});
    there.pass(room::room::tick_ms);
    CHECK(there.got(there.holder, "collect").size() == 1);
    there.report(there.holder, json::array());
    here.hall.present_elsewhere({there.hall.present_here()});
    CHECK(here.is_closed_after(room::room::tick_ms));
}

}  // namespace sawt::test::draft_collection
