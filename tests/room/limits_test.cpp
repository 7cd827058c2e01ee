// What a client may ask of the others' time: how often it votes, how fast a desk acts, who gets the last places.
#include "tests/room/bench.hpp"

using namespace sawt;
using nlohmann::json;
using room::member_id;
using test::bench;

// With more than 64 waiting, the next one once went first.
TEST_CASE("acts take effect in the order in which they were sent, however many wait") {
    bench b;
    const member_id desk = b.facilitator();
    constexpr int many = 300;
    for (int i = 0; i < many; ++i)
        b.acts(desk, "storm-" + std::to_string(1000 + i),
            R"("do":"amend","item":"priorities","text":"title )" + std::to_string(i) + "\"");
    b.flush();
    const auto receipts = b.got(desk, "receipt");
    REQUIRE(receipts.size() == many);
    for (int i = 0; i < many; ++i) {
        CHECK(receipts[i]["id"] == "storm-" + std::to_string(1000 + i));
        CHECK(receipts[i]["entry"] == receipts[0]["entry"].get<int>() + i);
    }
    CHECK(b.hall.state().find("priorities")->plan.title.in({}) == "title 299");
}

TEST_CASE("an act for which there is no room any more is refused, and overtakes none") {
    bench b;
    const member_id desk = b.facilitator();
    for (std::size_t i = 0; i < room::room::deferred_max + 10; ++i)
        b.acts(desk, "storm-" + std::to_string(10000 + i), R"("do":"amend","item":"priorities","text":"t")");
    CHECK(b.got(desk, "refused").size() == 9);
    CHECK(b.last(desk, "refused")["reason"] == "too-busy");
    b.flush();
    CHECK(b.got(desk, "receipt").size() == room::room::deferred_max + 1);
}

TEST_CASE("who changes their mind a thousand times is asked for patience, and the last choice counts") {
    bench b;
    b.open();
    const member_id phone = b.voter(), other = b.voter();
    b.flush();
    int taken = 0;
    for (int i = 0; i < 1000; ++i) {
        b.forget();
        b.casts(phone, "ballot-" + std::to_string(i), R"({"points":{"a":1}})");
        b.flush();
        taken += static_cast<int>(b.got(phone, "receipt").size());
        b.now += 10;
    }
    CHECK(taken >= 300);
    CHECK(taken < 320);
    const json refused = b.last(phone, "refused");
    CHECK(refused["reason"] == "too-busy");
    CHECK(refused["retry"] == true);
    b.casts(other, "ballot-other", R"({"points":{"a":1}})");
    b.now += 3000;  // a phone sends again by itself
    b.casts(phone, "ballot-last", R"({"points":{"b":3}})");
    b.flush();
    CHECK(b.last(phone, "receipt")["id"] == "ballot-last");
    CHECK(b.last(other, "receipt")["id"] == "ballot-other");
}

TEST_CASE("messages by HTTP have the limit that those of a socket have") {
    bench b;
    b.open();
    const member_id phone = b.voter();
    b.flush();
    const std::string token = b.last(phone, "welcome")["you"]["token"];
    const auto posts = [&](int number) {
        const member_id visitor{7, 1000u + static_cast<unsigned>(number)};
        const auto says = core::read_posted_cast(R"({"id":"ballot-)" + std::to_string(number) +
            R"(","item":"priorities","round":1,"ballot":{"points":{"z":1}}})");
        b.hall.visit(visitor, token, std::get<core::posted_cast>(says), {}, b.now);
        return b.last(visitor, "refused")["reason"].get<std::string>();
    };
    for (int i = 0; i < 200; ++i) REQUIRE(posts(i) == "invalid-ballot");
    CHECK(posts(200) == "too-busy");
    b.now += 1000;
    CHECK(posts(201) == "invalid-ballot");
}

TEST_CASE("the last places are for keys and for people who have voted") {
    bench b;
    b.open();
    const member_id voted = b.voter(), joined = b.voter();
    b.flush();
    b.casts(voted, "ballot-1", R"({"points":{"a":3}})");
    b.flush();
    bool are_last = false;
    const auto comes = [&](core::role as, const std::string& token, const std::string& key) {
        core::hello says;
        says.as = as;
        says.token = token;
        says.key = key;
        says.late = true;
        says.last = are_last;
        const member_id id{0, ++b.made};
        b.hall.hello(id, says, b.now);
        return b.clients[id].dismissed;
    };
    const auto token_of = [&](member_id who) { return b.last(who, "welcome")["you"]["token"].get<std::string>(); };
    CHECK(comes(core::role::voter, token_of(voted), "").empty());
    CHECK(comes(core::role::voter, token_of(joined), "") == "full");
    CHECK(comes(core::role::voter, "", "") == "full");
    CHECK(comes(core::role::facilitator, "", "facilitator-key").empty());
    CHECK(comes(core::role::stage, "", "stage-key").empty());
    CHECK(comes(core::role::stage, "", "guessed") == "wrong-key");

    // One voter with hundreds of connections once took them all, and kept the wall out.
    const auto inside = [&](core::role as) {
        return std::ranges::count_if(
            b.clients, [&](const auto& one) { return one.second.as == as && one.second.dismissed.empty(); });
    };
    for (int i = 0; i < 20; ++i) CHECK(comes(core::role::voter, token_of(voted), "").empty());
    CHECK(inside(core::role::voter) == 2 + 1);
    for (int i = 0; i < 20; ++i) comes(core::role::organiser, "", "organiser-key");
    CHECK(inside(core::role::organiser) == 6);
    are_last = true;
    CHECK(comes(core::role::voter, token_of(voted), "") == "full");
    CHECK(comes(core::role::stage, "", "stage-key").empty());
}

TEST_CASE("one ballot is told to a few tabs of its voter, however many were opened") {
    bench b;
    b.open();
    member_id tab = b.voter();
    b.flush();
    const std::string token = b.last(tab, "welcome")["you"]["token"];
    for (int i = 0; i < 30; ++i) tab = b.joins(R"({"type":"hello","role":"voter","token":")" + token + "\"}");
    b.forget();
    b.casts(tab, "ballot-1", R"({"points":{"a":3}})");
    b.flush();
    CHECK(std::ranges::count_if(b.clients, [&](const auto& one) { return !b.got(one.first, "receipt").empty(); }) == 8);
}

TEST_CASE("the desk hears that the server is full, and by whom, until it is not") {
    bench b;
    const member_id desk = b.facilitator(), phone = b.voter();
    b.hall.note_full({272, 238, "203.0.113.7"}, b.now);
    b.pass(2000);
    CHECK(b.last(desk, "room")["full"] == json{{"connected", 272}, {"largest", 238}, {"from", "203.0.113.7"}});
    CHECK_FALSE(b.last(phone, "room").contains("full"));
    b.pass(room::room::full_ms + 3000);
    CHECK_FALSE(b.last(desk, "room").contains("full"));
}

TEST_CASE("an act of somebody who may not act is refused before anything is worked out for it") {
    bench b;
    b.open();
    const member_id phone = b.voter();
    const auto drawn = b.random_calls;  // each act that is decided draws once
    b.acts(phone, "exclude-1", R"("do":"exclude","item":"priorities","since":1)");
    CHECK(b.last(phone, "refused")["reason"] == "not-allowed");
    CHECK(b.random_calls == drawn);
}

TEST_CASE("voters who all rate differently make no tally for phones larger than 32 KB") {
    json agenda = json::parse(test::plan);
    json& vote = agenda["items"][1];
    vote.update({{"method", "score"}, {"results", "live"}, {"params", {{"min", 0}, {"max", 1000}}}});
    for (int i = 0; i < 58; ++i)
        vote["options"].push_back({{"id", "o" + std::to_string(i)}, {"text", std::to_string(i)}});
    bench b(agenda.dump());
    b.open();
    member_id phone;
    for (int i = 0; i < 70; ++i) {
        json ballot;
        for (const json& option : vote["options"]) ballot["scores"][option["id"].get<std::string>()] = 100 + i;
        b.casts(phone = b.voter(), "ballot-1", ballot.dump());
        if (i < 69) b.clients.erase(phone);  // one listens
    }
    b.acts(b.facilitator(), "close-1-1", R"("do":"close","item":"priorities")");
    b.flush();
    b.count_all();
    const json tally = b.last(phone, "tally");
    CHECK(tally["result"]["turnout"]["counted"] == 70);
    CHECK(tally["result"]["scores"].size() == 60);
    CHECK(tally.dump().size() < 32 * 1024);
}
