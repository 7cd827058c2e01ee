// Counts that take long are made elsewhere, and the room goes on meanwhile.
#include "tests/room/bench.hpp"

using namespace sawt;
using nlohmann::json;
using room::member_id;
using test::bench;

TEST_CASE("what takes long to count is counted elsewhere, one count at a time, and the last result stands meanwhile") {
    bench b;
    b.open();
    const member_id desk = b.facilitator();
    const member_id voter = b.voter();
    b.flush();
    b.count_takes_us = room::counts::slow_us + 1;
    b.casts(voter, "cast-1-1", R"({"points":{"a":1}})");
    b.flush();
    b.pass(200);
    CHECK(b.last(desk, "tally")["result"]["scores"]["a"] ==
        1);  // the first one is counted here: it shows how long it takes
    CHECK(b.elsewhere.empty());

    b.casts(voter, "cast-1-2", R"({"points":{"a":2}})");
    b.flush();
    b.pass(100);
    REQUIRE(b.elsewhere.size() == 1);
    CHECK(b.last(desk, "tally")["result"]["scores"]["a"] == 1);
    b.casts(voter, "cast-1-3", R"({"points":{"a":3}})");
    b.flush();
    b.pass(300);
    CHECK(b.elsewhere.size() == 1);

    b.count_all();  // of the second ballot: the third came after the copy
    CHECK(b.last(desk, "tally")["result"]["scores"]["a"] == 2);
    b.pass(100);
    REQUIRE(b.elsewhere.size() == 1);
    b.count_all();
    CHECK(b.last(desk, "tally")["result"]["scores"]["a"] == 3);
    b.forget();
    b.pass(1000);
    CHECK(b.elsewhere.empty());
    CHECK(b.got(desk, "tally").empty());

    CHECK(json::parse(b.hall.results(true))["items"][0]["rounds"][0]["result"]["scores"]["a"] == 3);
}

TEST_CASE(
    "a ballot that comes while others are counted elsewhere is counted, also when that count was quick and nothing follows") {
    bench b;
    b.open();
    const member_id desk = b.facilitator();
    const member_id voter = b.voter();
    b.flush();
    b.count_takes_us = room::counts::slow_us + 1;
    b.casts(voter, "cast-1-1", R"({"points":{"a":1}})");
    b.flush();
    b.pass(200);
    b.casts(voter, "cast-1-2", R"({"points":{"a":2}})");
    b.flush();
    b.pass(100);
    REQUIRE(b.elsewhere.size() == 1);
    b.casts(voter, "cast-1-3", R"({"points":{"a":3}})");
    b.flush();
    b.count_takes_us = 10;
    const bool asked_between = GENERATE(false, true);
    if (asked_between) CHECK(json::parse(b.hall.results(true))["items"][0]["rounds"][0]["result"]["scores"]["a"] == 3);
    b.count_all();
    CHECK(json::parse(b.hall.results(true))["items"][0]["rounds"][0]["result"]["scores"]["a"] == 3);
    b.pass(300);
    b.count_all();
    CHECK(b.last(desk, "tally")["result"]["scores"]["a"] == 3);
}

TEST_CASE(
    "a picture that was frozen is counted elsewhere too, and a count that comes too late for its item harms nobody") {
    json agenda = json::parse(test::plan);
    agenda["settings"]["group_limit"] = 1;
    bench b(agenda.dump());
    b.open();
    const member_id desk = b.facilitator();
    const member_id stage = b.joins(R"({"type":"hello","role":"stage","key":"stage-key"})");
    const member_id voter = b.voter();
    b.acts(desk, "act-1-01", R"("do":"reveal","item":"priorities")");
    b.flush();
    b.count_takes_us = room::counts::slow_us + 1;
    b.casts(voter, "cast-1-1", R"({"points":{"a":1}})");
    b.flush();
    b.pass(200);
    b.acts(desk, "act-1-02", R"("do":"freeze")");
    b.flush();
    b.casts(voter, "cast-1-2", R"({"points":{"a":3}})");
    b.flush();
    b.pass(200);
    b.count_all();
    b.pass(200);
    b.count_all();
    CHECK(b.last(stage, "tally")["result"]["scores"]["a"] == 1);
    CHECK(b.last(stage, "tally")["since"] == 0);  // one voter, another ballot
    CHECK(b.last(desk, "tally")["result"]["scores"]["a"] == 3);

    b.hall.counted({"gone", 1, false},
        b.hall.state().count(*b.hall.state().find("priorities"), b.hall.state().find("priorities")->now()), 1);
}

TEST_CASE("no live result tells one ballot by its group, nor by a count that was late for the close") {
    bench b;
    const member_id desk = b.facilitator();
    std::vector<member_id> phones;
    for (int i = 0; i < 23; ++i) phones.push_back(b.voter(i % 2 == 0 ? "tanneries" : "designers"));
    b.acts(desk, "open-1-1", R"("do":"open","item":"priorities")");
    b.acts(desk, "reveal-1", R"("do":"reveal","item":"priorities")");
    b.flush();
    b.count_takes_us = room::counts::slow_us + 1;
    const auto anybody_reads = [&] { return json::parse(b.hall.results(false))["items"][0]["rounds"][0]; };
    for (const member_id phone : phones) {
        b.count_all();
        b.casts(phone, "ballot-1", R"({"points":{"a":1}})");
        b.flush();
        b.pass(100);
        CHECK_FALSE(anybody_reads().contains("groups"));
    }
    b.acts(desk, "close-1-", R"("do":"close","item":"priorities")");
    b.flush();
    CHECK(anybody_reads()["result"]["scores"]["a"] == 20);
    for (int i = 0; i < 2; ++i) b.count_all();
    CHECK(b.last(phones[0], "tally")["result"]["scores"]["a"] == 23);
    CHECK(anybody_reads()["groups"].size() == 2);
}

TEST_CASE("a count that was overtaken by a ballot and the close gives no verdict") {
    bench b;
    b.open();
    const member_id desk = b.facilitator(), voter = b.voter();
    b.count_takes_us = room::counts::slow_us + 1;
    for (const char* option : {"a", "a", "b"}) {
        b.casts(voter, "cast-" + std::to_string(b.now), json{{"points", {{option, 1}}}}.dump());
        b.flush();
        b.pass(100);
    }
    b.acts(desk, "close-1-", R"("do":"close","item":"priorities")");
    b.flush();
    for (int i = 0; i < 2; ++i) b.count_all();
    for (json tally : b.got(desk, "tally"))
        CHECK(tally["sheet"]["says"].empty() == (tally["result"]["scores"]["b"] != 1));
    CHECK(b.last(desk, "tally")["result"]["scores"]["b"] == 1);
}

TEST_CASE("a word that is taken down leaves the result that phones have, and the next ones") {
    bench b(
        R"({"items":[{"id":"priorities","kind":"vote","method":"words","results":"live","title":"T"}],"languages":["en"],"sawt":1,"title":"W"})");
    b.open();
    const member_id phone = b.voter();
    const auto write = [&](int people) {
        for (int i = 0; i < people; ++i) {
            b.casts(b.voter(), "ballot-1", R"({"words":["insult","leather"]})");
            b.flush();
            b.pass(100);
        }
        return b.last(phone, "tally")["result"]["scores"];
    };
    CHECK(write(10) == json{{"insult", 10}, {"leather", 10}});
    b.acts(b.facilitator(), "cover-11", R"("do":"cover","item":"priorities","word":"insult","text":"Rude")");
    b.flush();
    CHECK(write(0) == json{{"leather", 10}});
    CHECK(write(5) == json{{"leather", 15}});
}

TEST_CASE("a very large word cloud pauses between counts, but its last ballot and its close are counted") {
    bench b(
        R"({"items":[{"id":"priorities","kind":"vote","method":"words","params":{"max_words":500},"results":"live","title":"T"}],"languages":["en"],"sawt":1,"title":"W"})");
    b.open();
    const member_id desk = b.facilitator();
    std::vector<member_id> voters;  // they join first, because a welcome would start a count
    while (voters.size() < 7) voters.push_back(b.voter());
    b.count_takes_us = room::counts::slow_us + 1;
    int written = 0;
    const auto write = [&] {
        json ballot;
        for (int i = 0; i < 500; ++i) ballot["words"].push_back("w" + std::to_string(++written));
        b.casts(voters.back(), "ballot-1", ballot.dump());
        voters.pop_back();
        b.flush();
    };
    write();
    b.pass(100);
    while (written < 3000) write();
    b.pass(100);
    b.count_all();

    write();
    b.pass(200);
    CHECK(b.elsewhere.empty());
    SECTION("after the pause") { b.pass(100); }
    SECTION("at the close") {
        b.acts(desk, "close-11", R"("do":"close","item":"priorities")");
        b.flush();
    }
    b.count_all();
    CHECK(b.last(desk, "tally")["result"]["turnout"]["ballots"] == 7);
}

TEST_CASE("after a start even the first count of a heavy round is made elsewhere") {
    json agenda = json::parse(test::plan);
    for (int i = 0; i < 78; ++i)
        agenda["items"][1]["options"].push_back({{"id", "o" + std::to_string(i)}, {"text", std::to_string(i)}});
    bench before(agenda.dump());
    before.open();
    for (int i = 0; i < 16; ++i) before.casts(before.voter(), "ballot-1", R"({"points":{"a":1}})");
    before.flush();
    bench b(before.lines(), before.kept_keys);
    const member_id desk = b.facilitator();
    CHECK_FALSE(b.last(desk, "welcome")["tallies"][0].contains("result"));
    REQUIRE(b.elsewhere.size() == 1);
    CHECK(json::parse(b.hall.results(true))["counting"] == true);
    b.count_all();
    CHECK(b.last(desk, "tally")["result"]["scores"]["a"] == 16 - room::released_ballots::held_min);
    CHECK_FALSE(json::parse(b.hall.results(true)).contains("counting"));
}

// A group's voters once stayed as they were at the count: 30 live, and 55 in the recount.
TEST_CASE("who comes after a slow count is in its numbers as in those of a recount") {
    json agenda = json::parse(test::plan);
    agenda["items"][1]["secrecy"] = "named";  // only such a vote has groups while it is open
    bench b(agenda.dump());
    std::vector<member_id> phones;
    for (int i = 0; i < 10; ++i) {
        const char* group = i % 2 == 0 ? "tanneries" : "designers";
        phones.push_back(
            b.joins(json{{"type", "hello"}, {"role", "voter"}, {"group", group}, {"name", "Sample"}}.dump()));
    }
    b.open();
    b.count_takes_us = room::counts::slow_us + 1;
    for (const member_id phone : phones) b.casts(phone, "ballot-1", R"({"points":{"a":1}})");
    b.flush();
    b.pass(200);
    b.voter();
    b.flush();
    const json groups = b.last(b.facilitator(), "welcome")["tallies"][0]["groups"];
    CHECK(groups[1]["voters"] == 6);
    const json recount = json::parse(core::results_view(
        b.hall.visible_to(disclosure::audience::organiser), disclosure::counting_at_once(b.hall.state())));
    CHECK(groups == recount["items"][0]["rounds"][0]["groups"]);
}

TEST_CASE("a slow count is not shown as that of another vote that has taken its id") {
    for (const bool is_under_way : {false, true}) {
        bench b;
        b.count_takes_us = 100'000;
        const member_id desk = b.facilitator();
        if (is_under_way) b.acts(desk, "lock-1-1", R"("do":"lock")");
        b.flush();
        b.facilitator();
        REQUIRE(b.elsewhere.empty() != is_under_way);
        b.acts(desk, "replace-1",
            R"("do":"replace","item":"priorities","what":{"kind":"vote","title":"T",)"
            R"("method":"plurality","options":[{"id":"x","text":"X"},{"id":"y","text":"Y"},{"id":"z","text":"Z"}]})");
        b.flush();
        b.count_all();
        b.pass(200);
        CHECK(b.last(desk, "tally")["result"]["scores"] == json{{"x", 0}, {"y", 0}, {"z", 0}});
    }
}

TEST_CASE("a frozen picture ends with the vote that it is of") {
    bench b;
    const member_id desk = b.facilitator();
    b.acts(desk, "show-1-1", R"("do":"show","item":"priorities")");
    b.acts(desk, "freeze-1", R"("do":"freeze")");
    b.flush();
    REQUIRE(b.hall.state().frozen() != nullptr);
    b.acts(desk, "replace-1", R"("do":"replace","item":"priorities","what":{"kind":"slide","title":"T"})");
    b.flush();
    CHECK(b.hall.state().frozen() == nullptr);
}
