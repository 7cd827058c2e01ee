// Who is here, who could have voted, and who was turned away: what the room knows while people come and go, and what
// the log keeps of it.
#include "tests/room/bench.hpp"

namespace sawt::test {

TEST_CASE("who went home is not missing, and who voted and went home has voted") {
    bench b;
    b.open();
    const member_id stays = b.voter(), votes_and_goes = b.voter(), goes = b.voter(), late = b.voter("designers");
    b.flush();
    b.casts(votes_and_goes, "ballot-1", R"({"points":{"a":3}})");
    b.flush();
    b.hall.leave(votes_and_goes);
    b.hall.leave(goes);
    b.pass(1100);
    const json room = b.last(stays, "room");
    CHECK(room["voted"] == 1);
    CHECK(room["voters"] == 4);

    const member_id desk = b.facilitator();
    b.pass(1100);
    CHECK(b.last(desk, "room")["attendance"]["not_connected"] == 1);
    b.casts(stays, "ballot-2", R"({"points":{"a":3}})");
    b.casts(late, "ballot-3", R"({"points":{"b":1}})");
    b.flush();
    b.acts(desk, "close-11", R"("do":"close","item":"priorities")");
    b.flush();
    const item_state& it = *b.hall.state().find("priorities");
    const attendance could = b.hall.state().could_vote(it, it.now());
    CHECK(could.all == 3);
    CHECK(could.of("tanneries") == 2);
    CHECK(could.of("designers") == 1);
}

TEST_CASE("reopening a vote does not drop those who have left since it closed") {
    bench b;
    b.open();
    const member_id votes = b.voter(), goes = b.voter(), desk = b.facilitator();
    b.flush();
    b.casts(votes, "ballot-1", R"({"points":{"a":3}})");
    b.acts(desk, "close-11", R"("do":"close","item":"priorities")");
    b.flush();
    b.hall.leave(goes);
    b.acts(desk, "open-112", R"("do":"open","item":"priorities")");
    b.flush();
    const item_state& it = *b.hall.state().find("priorities");
    REQUIRE(it.now().status == item_status::open);
    b.acts(desk, "close-12", R"("do":"close","item":"priorities")");
    b.flush();
    REQUIRE(it.now().status == item_status::closed);
    CHECK(b.hall.state().could_vote(it, it.now()).all == 2);
}

TEST_CASE("a second tab, a phone that comes back and another stakeholder group are still one person") {
    bench b;
    b.open();
    const member_id phone = b.voter();
    b.flush();
    const std::string token = b.last(phone, "welcome")["you"]["token"];
    const member_id tab = b.joins(R"({"type":"hello","role":"voter","group":"tanneries","token":")" + token + "\"}");
    b.casts(tab, "ballot-1", R"({"points":{"a":3}})");
    b.flush();
    b.says(phone, R"({"type":"hello","role":"voter","group":"designers"})");
    b.flush();
    b.pass(1100);
    CHECK(b.last(phone, "room")["connected"] == 1);
    b.hall.leave(phone);
    b.hall.leave(tab);
    const member_id again = b.joins(R"({"type":"hello","role":"voter","token":")" + token + "\"}");
    b.pass(1100);
    CHECK(b.last(again, "room")["voters"] == 1);
    CHECK(b.last(again, "room")["connected"] == 1);
}

TEST_CASE("who is here stays in their group when the workshop gets others") {
    bench b;
    b.open();
    const member_id phone = b.voter("tanneries"), other = b.voter("designers"), desk = b.facilitator();
    b.flush();
    b.casts(other, "ballot-1", R"({"points":{"a":3}})");
    b.acts(desk, "groups-1",
        R"("do":"agenda","what":{"groups":[{"id":"showrooms","name":"S"},{"id":"tanneries","name":"المدابغ"},{"id":"designers","name":"المصممون"}]})");
    b.flush();
    CHECK(b.last(phone, "change")["workshop"]["groups"].size() == 3);
    b.pass(1100);
    const json groups = b.last(desk, "room")["groups"];
    CHECK(groups[0]["connected"] == 0);
    CHECK(groups[1]["connected"] == 1);
    CHECK_FALSE(b.last(desk, "room")["attendance"].contains("not_connected"));
    CHECK(groups[2]["voted"] == 1);
    b.casts(phone, "ballot-2", R"({"points":{"b":1}})");
    b.flush();
    CHECK(b.hall.state().find("priorities")->now().voted.at("tanneries") == 1);
    b.pass(1100);
    CHECK(b.last(phone, "room")["voted"] == 2);
}

TEST_CASE("a new round and another item on the stage ask everybody who is here again") {
    bench b;
    b.open();
    const member_id phone = b.voter(), other = b.voter(), desk = b.facilitator();
    b.flush();
    b.casts(phone, "ballot-1", R"({"points":{"a":3}})");
    b.flush();
    b.acts(desk, "close-11", R"("do":"close","item":"priorities")");
    b.acts(desk, "round-11", R"("do":"round","item":"priorities")");
    b.acts(desk, "open-2-2", R"("do":"open","item":"priorities")");
    b.flush();
    b.pass(1100);
    CHECK(b.last(other, "room")["voted"] == 0);
    CHECK_FALSE(b.last(desk, "room")["attendance"].contains("not_connected"));
}

TEST_CASE("right after a start nobody can tell who is in the hall, so all who had joined could vote") {
    bench b;
    b.open();
    const member_id phone = b.voter(), other = b.voter(), desk = b.facilitator();
    b.flush();
    b.hall.leave(phone);
    b.hall.leave(other);
    b.acts(desk, "close-11", R"("do":"close","item":"priorities")");
    b.flush();
    const item_state& it = *b.hall.state().find("priorities");
    CHECK(b.hall.state().could_vote(it, it.now()).all == 2);
}

TEST_CASE("ballots that are refused at the door are counted in the log, each once, by reason") {
    bench b;
    const member_id desk = b.facilitator(), phone = b.voter(), other = b.voter();
    b.acts(desk, "open-1-1", R"("do":"open","item":"priorities")");
    b.flush();
    b.casts(phone, "ballot-1", R"({"points":{"a":4}})");  // more than the cap
    b.acts(desk, "close-11", R"("do":"close","item":"priorities")");
    b.flush();
    for (int tries = 0; tries < 3; ++tries) b.casts(phone, "ballot-2", R"({"points":{"a":3}})");
    b.casts(other, "ballot-2", R"({"points":{"a":3}})");
    b.pass(9'000);
    CHECK(b.proposed.empty());
    b.pass(2'000);
    b.flush();
    const vote_round& round = b.hall.state().find("priorities")->now();
    CHECK(round.turned_away == refusals{{"closed", 2}, {"invalid-ballot", 1}});
    b.pass(60'000);
    CHECK(b.proposed.empty());

    b.acts(desk, "fake-111", R"("do":"refused","item":"priorities","round":1,"reasons":{"closed":9})");
    b.flush();
    CHECK(round.turned_away.at("closed") == 2);
}

}  // namespace sawt::test
