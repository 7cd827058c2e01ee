// How an open vote's result reaches the projector and the phones: with every ballot, or in batches.
#include "tests/room/bench.hpp"

namespace {

using namespace sawt;
using nlohmann::json;
using room::member_id;

std::string live_agenda(const json& vote, const json& head = json::object()) {
    json file = json::parse(test::plan);
    file["items"][1]["results"] = "live";
    file["items"][1].update(vote);
    file.update(head);
    return file.dump();
}

// An open vote with a projector and a phone that only watches.
struct batched_vote : test::bench {
    member_id projector = joins(R"({"type":"hello","role":"stage","key":"stage-key"})");
    member_id phone = voter();

    explicit batched_vote(const json& vote, const json& head = json::object()) : bench(live_agenda(vote, head)) {
        open();
    }

    void add_ballot(const std::string& group = "tanneries") {
        const member_id who = voter(group);
        casts(who, "ballot-" + std::to_string(1000 + who.number), R"({"points":{"a":1}})");
        flush();
        pass(100);
    }

    // The points that this client shows, and the votes that it says are needed; -1 for none.
    std::pair<int, int> shown(member_id who) {
        const json tally = last(who, "tally");
        return {tally.contains("result") ? tally["result"]["scores"]["a"].get<int>() : -1, tally.value("needs", -1)};
    }
};

const json weighted =
    json::parse(R"({"groups":[{"id":"designers","name":"D","weight":2},{"id":"tanneries","name":"T","weight":1}]})");

}  // namespace

TEST_CASE("with batch 1 every ballot moves the result, whatever the group limit") {
    batched_vote vote(json{{"batch", 1}});
    for (int ballots = 1; ballots <= 3; ++ballots) {
        vote.add_ballot();
        CHECK(vote.shown(vote.projector) == std::pair(ballots, -1));
        CHECK(vote.shown(vote.phone) == std::pair(ballots, -1));
    }
}

TEST_CASE("a batch stays one step behind and says how many votes are needed") {
    batched_vote vote(json{{"batch", 2}}, json{{"settings", {{"group_limit", 1}}}});
    for (const auto& expected : {std::pair(-1, 3), {-1, 2}, {-1, 1}, {2, 2}, {2, 1}, {4, 2}}) {
        vote.add_ballot();
        CHECK(vote.shown(vote.projector) == expected);
        CHECK(vote.shown(vote.phone) == expected);
    }
    vote.acts(vote.facilitator(), "close-01", R"("do":"close","item":"priorities")");
    vote.flush();
    CHECK(vote.shown(vote.phone) == std::pair(6, -1));
}

TEST_CASE("after a reopening the countdown ends when the result changes") {
    batched_vote vote(json{{"batch", 2}}, json{{"settings", {{"group_limit", 1}}}});
    vote.add_ballot();
    for (const std::string command : {"close", "open"}) {
        vote.acts(vote.facilitator(), command + "-again", R"("item":"priorities","do":")" + command + '"');
        vote.flush();
        vote.pass(100);
    }
    for (const auto& expected : {std::pair(1, 3), {1, 2}, {1, 1}, {3, 2}}) {
        vote.add_ballot();
        CHECK(vote.shown(vote.projector) == expected);
    }
}

TEST_CASE("without batch the first result comes after twice the group limit") {
    batched_vote vote(json::object());
    for (int ballots = 1; ballots < 10; ++ballots) {
        vote.add_ballot();
        CHECK(vote.shown(vote.projector) == std::pair(-1, 10 - ballots));
        CHECK(vote.shown(vote.phone) == std::pair(-1, 10 - ballots));
    }
    vote.add_ballot();
    CHECK(vote.shown(vote.projector) == std::pair(5, 5));
    CHECK(vote.shown(vote.phone) == std::pair(5, -1));
}

TEST_CASE("a weighted vote is live only if it has a batch") {
    batched_vote with_batch(json{{"batch", 1}}, weighted), without(json::object(), weighted);
    for (int i = 0; i < 10; ++i) {
        with_batch.add_ballot("designers");
        without.add_ballot("designers");
    }
    CHECK(with_batch.shown(with_batch.projector) == std::pair(20, -1));
    CHECK(without.shown(without.projector) == std::pair(-1, -1));
}

TEST_CASE("the public results of an open vote do not show the group of each ballot") {
    test::bench b(live_agenda({{"batch", 1}}));
    std::vector<member_id> voters;
    voters.reserve(10);
    for (int i = 0; i < 10; ++i) voters.push_back(b.voter(i % 2 == 0 ? "designers" : "tanneries"));
    b.flush();
    b.open();
    for (const member_id who : voters) b.casts(who, "ballot-01", R"({"points":{"a":1}})");
    b.flush();
    b.pass(100);
    const auto round = [&](bool with_key) { return json::parse(b.hall.results(with_key))["items"][0]["rounds"][0]; };
    CHECK(round(true).contains("groups"));
    CHECK(round(false)["result"]["scores"]["a"] == 10);
    CHECK_FALSE(round(false).contains("groups"));
}

TEST_CASE("a batch is refused in a secret vote and outside 1 to 1000") {
    for (const json& vote : {json{{"batch", 0}}, json{{"batch", 1001}}, json{{"batch", "5"}},
             json{{"batch", 1}, {"secrecy", "secret"}, {"results", "hidden"}}}) {
        const auto read = read_agenda(json::parse(live_agenda(vote)));
        REQUIRE(std::holds_alternative<agenda_problem>(read));
        CHECK(std::get<agenda_problem>(read).path == "items[1].batch");
    }
}

TEST_CASE("many new participants raise a warning in a real workshop, and none in a sample") {
    for (const bool sample : {false, true}) {
        test::bench b(live_agenda(json::object(), {{"sample", sample}}));
        const member_id console = b.facilitator();
        for (int i = 0; i < 60; ++i) b.voter();
        b.flush();
        b.pass(2000);
        CHECK(b.last(console, "room").contains("rush") == !sample);
    }
}
