// What a room costs a phone: a welcome that does not grow, few signs of life, and news by held requests.
#include "tests/room/bench.hpp"

using namespace sawt;
using namespace sawt::test;

namespace {

// Nine live votes of ten options each, in two languages.
std::string long_day() {
    json file{{"sawt", 1}, {"title", "ورشة"}, {"languages", {"ar", "en"}}};
    for (int i = 1; i <= 9; ++i) {
        json vote{{"id", "v" + std::to_string(i)}, {"kind", "vote"}, {"method", "plurality"}, {"results", "live"},
            {"title", {{"en", "In English alone"}}}};
        for (const char* id : {"ar", "en", "c", "d", "e", "f", "g", "h", "i", "j"})
            vote["options"].push_back(
                {{"id", id}, {"text", {{"ar", "مختبر لفحص الجلود والنعال"}, {"en", "A laboratory for leather"}}}});
        file["items"].push_back(vote);
    }
    return file.dump();
}

struct day_bench : bench {
    day_bench() : bench(long_day()) {}
    const member_id desk = facilitator();

    void does(const std::string& what, int vote) {
        acts(desk, "act-id-" + std::to_string(++made),
            R"("do":")" + what + R"(","item":"v)" + std::to_string(vote) + '"');
        flush();
    }
    void votes(member_id who, int vote) {
        says(who,
            json{{"type", "cast"}, {"id", "cast-id-" + std::to_string(++made)}, {"item", "v" + std::to_string(vote)},
                {"round", 1}, {"ballot", {{"choice", "c"}}}}
                .dump());
        flush();
    }
    static std::string hello_with(json more) {
        more.update({{"type", "hello"}, {"role", "voter"}, {"lang", "ar"}, {"token", std::string(32, 'a')}});
        return more.dump();
    }
    member_id polls(const json& welcome = {}) {
        const member_id id{1, ++made};
        const json has = welcome.is_null() ? json{} : json{{"entry", welcome["entry"]}, {"tag", welcome["tag"]}};
        hall.poll(id, std::get<core::posted_hello>(core::read_posted_hello(hello_with(has))), now);
        flush();
        return id;
    }
};

}  // namespace

TEST_CASE("a voter's welcome is as short at the ninth vote as at the first, and the rest comes when it is asked for") {
    day_bench b;
    const member_id phone = b.joins(b.hello_with({}));
    const auto welcome = [&](const json& more) { return b.last(b.joins(b.hello_with(more)), "welcome"); };
    b.does("open", 1);
    const std::size_t first = welcome({}).dump().size();
    const std::size_t empty_chart = welcome({})["tallies"][0].at("result").dump().size();
    for (int vote = 1; vote < 9; ++vote) {
        b.votes(phone, vote);
        b.does("close", vote);
        CHECK_FALSE(b.last(phone, "change")["items"][0].contains("options"));
        b.does("open", vote + 1);
    }
    json ninth = welcome({});
    CHECK(ninth["workshop"]["stage"]["results"] == 8);  // only their number, whatever it is
    ninth["workshop"]["stage"].erase("results");
    CHECK(ninth.dump().size() < first + 10);
    CHECK(first - empty_chart < 2000);
    CHECK(ninth["workshop"]["items"][0]["options"][0]["text"] == json{{"ar", "مختبر لفحص الجلود والنعال"}});
    CHECK(ninth["workshop"]["items"][0]["title"] == json{{"en", "In English alone"}});

    const json asked = welcome({{"also", {"v2", "v9", "none"}}});
    REQUIRE(asked["also"].size() == 1);
    CHECK(asked["also"][0]["options"].size() == 10);
    CHECK(asked["mine"]["v2"]["ballot"]["choice"] == "c");

    // A ballot that the phone has no receipt of is news, though its vote has left the wall.
    const json newer = welcome({{"since", b.got(phone, "receipt")[6]["entry"]}});
    CHECK(newer["mine"].size() == 1);
    CHECK(newer["also"][0]["id"] == "v8");
}

TEST_CASE("nobody can ask for a vote that was never shown") {
    day_bench b;
    CHECK_FALSE(b.last(b.joins(b.hello_with({{"also", {"v1"}}, {"since", 0}})), "welcome").contains("also"));
}

TEST_CASE("phones get a sign of life every two seconds in a vote, else every six, and a tally when it has moved") {
    day_bench b;
    const auto new_voter = [&] { return b.joins(R"({"type":"hello","role":"voter"})"); };
    std::vector<member_id> all;
    for (int i = 0; i < 100; ++i) all.push_back(new_voter());
    b.flush();
    const auto signs = [&] { return b.got(all[0], "beat").size() + b.got(all[0], "room").size(); };
    for (int second = 0; second < 60; ++second) {  // somebody comes all the time
        new_voter();
        b.flush();
        b.pass(1000);
    }
    CHECK(signs() == 10);
    CHECK(b.got(all[0], "room").size() == 2);
    b.does("open", 1);
    b.forget();
    for (const member_id one : all) {
        b.votes(one, 1);
        b.pass(600);
    }
    CHECK(signs() == 30);
    CHECK(b.got(all[0], "tally").size() == 100);
    CHECK(b.last(all[0], "room")["now"] > b.now - 2001);
}

TEST_CASE("a hello by request is held until there is news") {
    day_bench b;
    b.does("open", 1);
    const json first = b.last(b.polls(), "welcome");
    const member_id held = b.polls(first);
    b.pass(1000);
    CHECK(b.clients[held].got.empty());
    CHECK(b.last(b.desk, "room")["connected"] == 1);

    SECTION("an act is told at once, also one that came between two requests") {
        b.does("close", 1);
        b.pass(100);
        CHECK(b.last(held, "welcome")["workshop"]["items"][0]["status"] == "closed");
        CHECK(b.last(b.polls(first), "welcome")["entry"] > first["entry"]);
    }
    SECTION("the voter's own ballot from elsewhere after some seconds") {
        b.votes(b.joins(b.hello_with({})), 1);
        b.pass(1000);
        CHECK(b.clients[held].got.empty());
        b.pass(1000);
        CHECK(b.last(held, "welcome")["mine"].contains("v1"));
    }
    SECTION("ballots of others are a number, until the result moves") {
        b.voter();  // with only two participants, the first ballot would show at once
        b.votes(b.voter(), 1);
        b.pass(5000);
        CHECK(b.last(held, "room")["voted"] == 1);
        const member_id next = b.polls(first);
        for (int i = 0; i < 10; ++i) {
            b.votes(b.voter(), 1);
            b.pass(300);
        }
        CHECK(b.last(next, "welcome")["tallies"][0].contains("result"));
    }
    SECTION("a node that knows less than the phone does not welcome it") {
        const member_id ahead = b.polls({{"entry", 99}, {"tag", "newer"}});
        b.pass(3000);
        CHECK(b.got(ahead, "room").size() == 1);
    }
    SECTION("a log that cannot save") {
        b.voter();
        b.pass(3000);
        CHECK(b.last(held, "welcome")["room"]["saving"] == false);
    }
    SECTION("without news it ends with a sign of life, and who asks no more has left") {
        b.pass(30'000);
        CHECK(b.clients[held].got.size() == 1);
        CHECK(b.got(held, "room").size() == 1);
        CHECK(b.last(b.desk, "room")["connected"] == 0);
    }
    SECTION("one voter holds few at a time") {
        for (int i = 0; i < 8; ++i) b.polls(first);
        CHECK(b.clients[held].dismissed == "full");
    }
    SECTION("a server that stops says so") {
        b.hall.end_polls();
        CHECK(b.clients[held].dismissed == "stopping");
    }
}

TEST_CASE("a voter is counted in the group of the newest hello, though an older request is still held") {
    bench b;
    b.open();
    for (const json& more : {json{}, json{{"group", "tanneries"}}})
        b.hall.poll(
            {1, ++b.made}, std::get<core::posted_hello>(core::read_posted_hello(day_bench::hello_with(more))), b.now);
    const json told = b.last(b.facilitator(), "welcome")["room"];
    CHECK(told["groups"][1]["connected"] == 1);
    CHECK(told["connected"] == 1);
}

TEST_CASE("who fills in a plain form is waited for") {
    day_bench b;
    b.does("open", 1);
    auto says = std::get<core::posted_hello>(core::read_posted_hello(b.hello_with({})));
    says.stays = true;
    b.hall.poll({1, 99}, says, b.now);
    b.flush();
    b.pass(60'000);
    CHECK(b.last(b.desk, "room")["voters"] == 1);
    CHECK_FALSE(b.last(b.desk, "room")["attendance"].contains("not_connected"));
}

// One connection made 60,000 of them behind a locked door, and all came in when it was unlocked.
TEST_CASE("plain forms that have had their answer neither pile up nor wait at the door") {
    bench b;
    const member_id desk = b.facilitator();
    const auto ask = [&](int people) {
        for (int i = 0; i < people; ++i) {
            core::posted_hello says;
            says.what.token = to_hex(sha256(std::to_string(++b.made))).substr(0, 32);
            says.stays = true;
            b.hall.poll({1, b.made}, std::move(says), b.now);
            b.clients.erase({1, b.made});
        }
        b.flush();
        b.pass(3000);
        return b.last(desk, "room")["connected"].get<int>();
    };
    b.acts(desk, "lock-1-1", R"("do":"lock")");
    b.flush();
    CHECK(ask(10) == 0);
    b.acts(desk, "unlock-1", R"("do":"unlock")");
    b.flush();
    CHECK(b.hall.state().voters() == 0);
    CHECK(ask(10) == 10);
    CHECK(ask(4200) == 4096);
}
