// Voters who are invented for the occasion fill nothing that is to hide a real one, and real latecomers are not kept
// waiting.
#include "tests/room/bench.hpp"

using namespace sawt;
using nlohmann::json;
using room::member_id;
using test::bench;

namespace {

struct live_vote : bench {
    std::vector<member_id> there, just_before;
    std::vector<int> told{0};  // what a stranger has read of option a, one after the other

    explicit live_vote(int people, int in_last_minute = 0) {
        for (int i = 0; i < people; ++i) there.push_back(voter());
        flush();
        if (in_last_minute > 0) now += 120'000;
        for (int i = 0; i < in_last_minute; ++i) just_before.push_back(voter());
        flush();
        open();
        acts(facilitator(), "reveal-1", R"("do":"reveal","item":"priorities")");
        flush();
    }

    void votes(member_id who, const std::string& option) {
        casts(who, "ballot-1", json{{"points", {{option, 1}}}}.dump());
        flush();
        count_all();
        waits(100);
    }

    void waits(int ms) {
        pass(ms);
        const int score = json::parse(hall.results(false)).value("/items/0/rounds/0/result/scores/a"_json_pointer, 0);
        if (score != told.back()) told.push_back(score);
    }
};

}  // namespace

TEST_CASE("who puts invented voters around each real ballot reads none of them from the steps") {
    live_vote b(21, GENERATE(0, 84));
    b.count_takes_us = GENERATE(std::int64_t{1}, room::counts::slow_us + 1);
    std::size_t invented = 0;
    for (const member_id person : b.there) {
        for (int i = 0; i < 4; ++i) b.votes(b.just_before.empty() ? b.voter() : b.just_before[invented++], "b");
        b.votes(person, "a");
    }
    CHECK(b.told == std::vector{0, 5, 10, 15});
}

TEST_CASE("latecomers move the wall at once where hardly anybody was there before them") {
    live_vote b(3);
    for (int i = 0; i < 20; ++i) b.votes(b.voter(), "a");
    CHECK(b.told == std::vector{0, 5, 10, 15});
}

TEST_CASE("a step of latecomers comes when its time is over, also where no ballot follows") {
    live_vote b(12);
    for (int steps = 0; steps < 3; ++steps) {
        for (int i = 0; i < 20; ++i) b.votes(b.voter(), "a");
        b.waits(room::latecomers::step_ms);
    }
    CHECK(b.told == std::vector{0, 20, 40});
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
