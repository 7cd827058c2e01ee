// Voters who are invented for the occasion fill nothing that is to hide a real one, and real latecomers are not kept
// waiting.
#include "tests/room/bench.hpp"

using namespace sawt;
using nlohmann::json;
using room::member_id;
using test::bench;

namespace {

struct live_vote : bench {
    std::vector<member_id> there;
    std::vector<int> told{0};  // what a stranger has read of option a, one after the other

    explicit live_vote(int people) {
        for (int i = 0; i < people; ++i) there.push_back(voter());
        flush();
        open();
        acts(facilitator(), "reveal-1", R"("do":"reveal","item":"priorities")");
        flush();
    }

    void votes(member_id who, const std::string& option) {
        casts(who, "ballot-1", json{{"points", {{option, 1}}}}.dump());
        flush();
        count_all();
        pass(100);
        const int score = json::parse(hall.results(false)).value("/items/0/rounds/0/result/scores/a"_json_pointer, 0);
        if (score != told.back()) told.push_back(score);
    }
};

}  // namespace

TEST_CASE("who puts invented voters around each real ballot reads none of them from the steps") {
    live_vote b(21);
    b.count_takes_us = GENERATE(std::int64_t{1}, room::counts::slow_us + 1);
    for (const member_id person : b.there) {
        for (int i = 0; i < 4; ++i) b.votes(b.voter(), "b");
        b.votes(person, "a");
    }
    for (int i = 0; i < 10; ++i) b.votes(b.voter(), "b");
    CHECK(b.told == std::vector{0, 5, 10, 15});
}

TEST_CASE("latecomers move the wall where hardly anybody was there before them, or when those have voted") {
    const int people = GENERATE(3, 12);
    live_vote b(people);
    for (const member_id person : b.there) b.votes(person, "a");
    if (people == 12) b.now += room::latecomers::quiet_ms;
    for (int i = people; i < 30; ++i) b.votes(b.voter(), "a");
    CHECK(b.told == std::vector{0, 5, 10, 15, 20, 25});
}

TEST_CASE("newcomers of a minute lift no group of a hall that has gathered, at the first vote or the first lock") {
    bench b;
    std::vector<member_id> phones{b.voter("designers")};
    for (int i = 0; i < 12; ++i) phones.push_back(b.voter());
    b.flush();
    const bool has_gathered = GENERATE(true, false);
    if (has_gathered) b.now += 120'000;
    for (int i = 0; i < 4; ++i) phones.push_back(b.voter("designers"));
    if (GENERATE(true, false)) b.acts(b.facilitator(), "lock-1-1", R"("do":"lock")");
    b.flush();
    b.open();
    for (const member_id phone : phones) b.casts(phone, "ballot-1", R"({"points":{"a":1}})");
    b.flush();
    CHECK(json::parse(b.hall.results(true))["items"][0]["rounds"][0].contains("groups") != has_gathered);
}

// A stranger brought four designers to the only one; the desk saw them come, locked the door, and so made them count.
TEST_CASE("newcomers of a minute lift no group when the door is locked") {
    bench b;
    std::vector<member_id> phones{b.voter("designers")};
    for (int i = 0; i < 12; ++i) phones.push_back(b.voter());
    b.open();
    b.now += 10 * 60'000 + 59'000;
    SECTION("who have just come") {
        for (int i = 0; i < 4; ++i) phones.push_back(b.voter("designers"));
    }
    SECTION("who have just left another group") {
        for (int i = 1; i <= 4; ++i) b.says(phones[i], R"({"type":"hello","role":"voter","group":"designers"})");
    }
    for (const member_id phone : phones) b.casts(phone, "ballot-1", R"({"points":{"a":1}})");
    const auto stand_apart_after = [&](int seconds) {
        b.now += seconds * 1000;
        for (const std::string deed : {"lock", "unlock"}) {
            b.acts(b.facilitator(), deed + std::to_string(b.now), R"("do":")" + deed + '"');
            b.flush();
        }
        return json::parse(b.hall.results(true))["items"][0]["rounds"][0].contains("groups");
    };
    CHECK_FALSE(stand_apart_after(0));
    CHECK_FALSE(stand_apart_after(59));
    CHECK(stand_apart_after(60));
}
