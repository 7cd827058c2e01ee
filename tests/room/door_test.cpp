// Who is counted: one voter a socket, a door that can be locked, and a round without those who came after a moment.
#include "tests/room/bench.hpp"

#include <algorithm>

using namespace sawt;
using nlohmann::json;
using room::member_id;
using test::bench;

namespace {

std::string token_held_by(bench& b, member_id who) { return b.last(who, "welcome")["you"]["token"]; }

std::string greeting(const std::string& token) {
    return R"({"type":"hello","role":"voter","group":"tanneries","token":")" + token + "\"}";
}

const vote_round& priorities(bench& b) { return b.hall.state().find("priorities")->now(); }

json told(bench& b) { return json::parse(b.hall.results(true))["items"][0]["rounds"][0]; }

}  // namespace

TEST_CASE("one socket is one voter, whatever it says of itself later") {
    // A script on one connection said hello with one token after the other, and voted as eighty people.
    bench b;
    b.open();
    const member_id other = b.voter(), phone = b.voter();
    b.flush();
    b.casts(phone, "ballot-1", R"({"points":{"a":3}})");
    b.flush();
    b.says(phone, greeting(token_held_by(b, phone)));
    CHECK(b.clients[phone].dismissed.empty());
    b.says(phone, greeting(token_held_by(b, other)));
    CHECK(b.clients[phone].dismissed == "another-voter");
    b.casts(phone, "ballot-2", R"({"points":{"b":3}})");
    b.flush();
    CHECK(priorities(b).by_voter().size() == 1);
}

TEST_CASE("behind a locked door nobody new is counted, and those who were there come and go") {
    bench b;
    b.open();
    const member_id early = b.voter(), desk = b.facilitator();
    b.flush();
    const std::string token = token_held_by(b, early);
    b.acts(desk, "lock-1-1", R"("do":"lock")");
    const member_id racing = b.voter();  // the lock is not in the log yet, but it is before them
    b.casts(racing, "ballot-0", R"({"points":{"a":3}})");
    b.flush();
    CHECK(b.last(desk, "room")["locked"] == true);
    CHECK(b.last(racing, "refused")["reason"] == "door-locked");
    CHECK(b.last(racing, "welcome")["you"]["outside"] == true);

    const member_id late = b.voter();
    CHECK(b.last(late, "welcome")["you"]["outside"] == true);
    CHECK(b.last(late, "welcome")["workshop"]["items"].size() == 1);
    b.casts(late, "ballot-1", R"({"points":{"a":3}})");
    b.flush();
    CHECK(b.hall.state().voters() == 1);
    b.pass(1200);
    CHECK(b.last(desk, "room")["attendance"]["of"] == 1);  // nobody waits for those who only look on

    b.hall.leave(early);
    const member_id back = b.joins(greeting(token));
    CHECK_FALSE(b.last(back, "welcome")["you"].contains("outside"));
    b.casts(back, "ballot-2", R"({"points":{"b":3}})");
    b.flush();
    CHECK(priorities(b).by_voter().size() == 1);

    b.acts(desk, "unlock-1", R"("do":"unlock")");
    b.flush();
    CHECK_FALSE(b.last(late, "welcome")["you"].contains("outside"));
    b.casts(late, "ballot-3", R"({"points":{"a":3}})");
    b.flush();
    CHECK(priorities(b).by_voter().size() == 2);
    CHECK(b.hall.state().voters() == 3);
}

TEST_CASE("the desk is told when voters come faster than people do, and a round can be counted without them") {
    json agenda = json::parse(test::plan);
    agenda["items"][1]["secrecy"] = "named";
    bench b(agenda.dump());
    b.open();
    const member_id desk = b.facilitator();
    const auto votes = [&](const std::string& id, const std::string& ballot) {
        const member_id phone = b.joins(R"({"type":"hello","role":"voter","group":"tanneries","name":"Sample"})");
        b.casts(phone, id, ballot);
        b.flush();
        b.hall.leave(phone);
        return token_held_by(b, phone);
    };
    for (int i = 0; i < 6; ++i) {
        votes("person-" + std::to_string(i), R"({"points":{"a":3}})");
        b.pass(60'000);
    }
    CHECK_FALSE(b.last(desk, "room").contains("rush"));
    std::string ghost;
    for (int i = 0; i < 50; ++i) ghost = votes("ghost-" + std::to_string(100 + i), R"({"points":{"b":3}})");
    b.pass(1200);
    const json rush = b.last(desk, "room")["rush"];
    CHECK(rush["voters"] == 50);
    CHECK(rush["seconds"] == 1);

    const std::string since = R"("since":)" + rush["since"].dump();
    b.acts(desk, "exclude-0", R"("do":"exclude","item":"priorities",)" + since);
    b.flush();
    CHECK(b.last(desk, "refused")["reason"] == "bad-act");  // while people vote
    b.acts(desk, "close-1-1", R"("do":"close","item":"priorities")");
    b.flush();
    b.says(desk, R"({"type":"arrivals","item":"priorities","round":1})");
    const json moments = b.last(desk, "arrivals")["moments"];
    const auto chosen =
        std::find_if(moments.begin(), moments.end(), [](const json& one) { return one.contains("rush"); });
    REQUIRE(chosen != moments.end());
    CHECK((*chosen)["ballots"] == 50);
    CHECK((*chosen)["voters"] == 50);
    CHECK(moments.front()["ballots"] == 56);

    const std::string check = priorities(b).check;
    b.acts(desk, "exclude-1", R"("do":"exclude","item":"priorities",)" + since);
    b.acts(desk, "lock-1-1", R"("do":"lock",)" + since);
    b.flush();

    const json now = told(b);
    CHECK(now["ballots"] == 6);
    CHECK(now["excluded"] == 50);
    CHECK(now["check"] == check);
    CHECK(now["result"]["scores"] == json{{"a", 18}, {"b", 0}});
    CHECK(now["result"]["decision"]["excluded"] == 50);
    CHECK(now["sheet"]["says"].back()["say"] == "without_late");
    CHECK(b.hall.state().voters() == 6);
    const member_id again = b.joins(greeting(ghost));
    CHECK(b.last(again, "welcome")["you"]["outside"] == true);

    SECTION("the log alone leads to the same numbers") {
        workshop replayed;
        REQUIRE(
            b.log
                ->follow("482913", 1, 1000,
                    [&](log::stored_entry&& one) { replayed.apply(std::get<entry>(read_entry(one.line)), one.leaf); })
                .has_value());
        CHECK(replayed.count(*replayed.find("priorities"), replayed.find("priorities")->now()).cast.ballots == 6);
        CHECK(replayed.is_locked());
        CHECK(replayed.voters() == 6);
    }
    SECTION("and it can be taken back") {
        b.acts(desk, "exclude-2", R"("do":"exclude","item":"priorities")");
        b.flush();
        CHECK(told(b)["ballots"] == 56);
        CHECK(told(b)["result"]["scores"] == json{{"a", 18}, {"b", 150}});
        CHECK_FALSE(told(b).contains("excluded"));
    }
}

TEST_CASE("a word that was taken down is told to nobody, and still counted") {
    bench b(R"({"items":[{"id":"priorities","kind":"vote","method":"words","results":"live","title":"ماذا نحتاج؟"}],
        "languages":["ar","en"],"sawt":1,"title":"ورشة"})");
    b.open();
    const member_id desk = b.facilitator(), one = b.voter(), two = b.voter();
    b.flush();
    b.casts(one, "ballot-1", R"({"words":["Machines","An Insult"]})");
    b.casts(two, "ballot-2", R"({"words":["an insult"]})");
    b.flush();
    CHECK(told(b)["result"]["winners"] == json{"an insult"});
    b.forget();
    b.acts(
        desk, "cover-11", R"("do":"cover","item":"priorities","word":"An Insult","text":{"en":"It names somebody"})");
    b.flush();
    for (const member_id phone : {one, two})
        for (const json& sent : b.clients[phone].got) CHECK(sent.dump().find("nsult") == std::string::npos);
    const json now = told(b);
    CHECK(now.dump().find("nsult") == std::string::npos);
    CHECK(now["result"]["winners"] == json{"machines"});
    CHECK(now["result"]["turnout"]["ballots"] == 2);
    const json item = b.last(desk, "change")["items"][0];
    CHECK(item["covered"][0]["word"] == "an insult");

    b.acts(desk, "uncover-1", R"("do":"uncover","item":"priorities","word":"an insult")");
    b.flush();
    CHECK(told(b)["result"]["winners"] == json{"an insult"});
}

// Who had photographed the tablet's picture could make voters in stock, and bring them through the locked door.
TEST_CASE("voters of the tablet end with its key") {
    bench b;
    b.open();
    const auto on_tablet = [&] {
        return b.joins(R"({"type":"hello","role":"voter","group":"tanneries","key":")" +
            core::tablet_key(b.hall.identities().keys()) + "\"}");
    };
    b.acts(b.facilitator(), "lock-1-1", R"("do":"lock")");
    for (const char* fresh : {"second", "third"}) {
        const member_id stolen = on_tablet();
        b.flush();
        const std::string token = token_held_by(b, stolen);
        b.hall.take_keys({fresh, "s", "o"});
        CHECK(b.clients[stolen].dismissed == "key-changed");
        CHECK(b.clients[b.joins(greeting(token))].dismissed == "wrong-token");
        const member_id visitor{7, ++b.made};
        b.hall.visit(visitor, token, {{"ballot-1", "priorities", 1, R"({"points":{"a":3}})"}, {}, {}}, {}, b.now);
        CHECK(b.last(visitor, "refused")["reason"] == "not-allowed");
    }
    b.casts(on_tablet(), "ballot-2", R"({"points":{"b":3}})");
    b.flush();
    CHECK(priorities(b).by_voter().size() == 1);
}

TEST_CASE("a lock behind latecomers holds from the moment it was sent") {
    bench b;
    b.open();
    const member_id early = b.voter(), late = b.voter();
    b.flush();
    b.acts(b.facilitator(), "lock-1-1", R"("do":"lock","since":)" + std::to_string(b.hall.state().last()));
    for (const member_id phone : {early, late}) b.casts(phone, "ballot-1", R"({"points":{"a":3}})");
    b.flush();
    CHECK(b.last(late, "refused")["reason"] == "door-locked");
    CHECK(priorities(b).by_voter().size() == 1);
}
