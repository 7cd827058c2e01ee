// What the room sees of an open vote: each movement of an anonymous chart could belong to any of three voters.
#include "tests/room/bench.hpp"

#include <algorithm>
#include <numeric>

namespace {

using namespace sawt;
using nlohmann::json;
using room::member_id;

constexpr int pool_options = 24;

std::string option_id(int number) { return "o" + std::to_string(number); }

// Each voter can choose an option of their own, so a result tells exactly which ballots it has.
std::string live_agenda(const json& vote, const json& head = json::object()) {
    json file = json::parse(test::plan);
    json& item = file["items"][1];
    item.update({{"method", "plurality"}, {"params", json::object()}, {"options", json::array()}, {"results", "live"}});
    for (int i = 0; i < pool_options; ++i) item["options"].push_back({{"id", option_id(i)}, {"text", option_id(i)}});
    item.merge_patch(vote);
    file.update(head);
    return file.dump();
}

// The options that have votes, each as often as it has.
std::vector<int> votes_in(const json& view) {
    std::vector<int> votes;
    for (int i = 0; i < pool_options; ++i)
        votes.insert(votes.end(), view.at("result").at("scores").value(option_id(i), std::size_t{0}), i);
    return votes;
}

std::vector<int> added(const std::vector<int>& before, const std::vector<int>& after) {
    std::vector<int> more;
    std::ranges::set_difference(after, before, std::back_inserter(more));
    return more;
}

json listed_round(room::room& hall, bool with_key) {
    return json::parse(hall.results(with_key))["items"][0]["rounds"][0];
}

struct pooled_vote : test::bench {
    member_id projector = joins(R"({"type":"hello","role":"stage","key":"stage-key"})");
    member_id console = facilitator();
    std::vector<member_id> phones;
    int requests = 1000;

    explicit pooled_vote(int people, const json& vote = json::object(), const json& head = json::object())
        : bench(live_agenda(vote, head)) {
        for (int i = 0; i < people; ++i) join();
        open();
    }

    void join() {
        const std::string group = phones.size() % 2 == 0 ? "designers" : "tanneries";
        phones.push_back(
            joins(json{{"type", "hello"}, {"role", "voter"}, {"group", group}, {"name", "Sample"}}.dump()));
        flush();
    }

    void settle() {
        flush();
        for (int i = 0; i < 2; ++i) {
            pass(100);
            count_all();
        }
    }

    void send(int voter, const json& ballot) {
        casts(phones.at(static_cast<std::size_t>(voter)), "ballot-" + std::to_string(++requests), ballot.dump());
        settle();
    }

    void vote(int voter, int option) { send(voter, {{"choice", option_id(option)}}); }

    void command(const std::string& what, json members = {{"item", "priorities"}}) {
        members.update({{"type", "act"}, {"id", "command-" + std::to_string(++requests)}, {"do", what}});
        says(console, members.dump());
        settle();
        INFO(what);
        REQUIRE(got(console, "refused").empty());
    }

    void add_pile(const std::string& id, const std::vector<json>& ballots) {
        json papers = json::array();
        for (const json& ballot : ballots) papers.push_back({{"ballot", ballot}});
        command("pile",
            {{"item", "priorities"}, {"round", 1}, {"pile", id}, {"state", "added"}, {"count", ballots.size()},
                {"papers", papers}});
    }

    std::vector<json> views() {
        return {last(projector, "tally"), last(console, "tally"), last(phones.front(), "tally"),
            listed_round(hall, true), listed_round(hall, false)};
    }

    // Every role and route must show the same chart.
    std::vector<int> chart() {
        const std::vector<json> all = views();
        for (const json& view : all) REQUIRE(votes_in(view) == votes_in(all.front()));
        return votes_in(all.front());
    }
};

}  // namespace

TEST_CASE("from the third voter, each ballot releases one of three, and the close releases the rest") {
    pooled_vote vote(20);
    vote.count_takes_us = GENERATE(std::int64_t{1}, room::counts::slow_us + 1);
    std::vector<int> shown;
    for (int voter = 0; voter < 20; ++voter) {
        vote.vote(voter, voter);
        const std::vector<int> now = vote.chart();
        CHECK(added(shown, now).size() == (voter < 2 ? 0U : 1U));
        CHECK(added(now, shown).empty());
        CHECK(vote.last(vote.projector, "tally")["ballots"] == voter + 1);
        CHECK(vote.last(vote.projector, "tally")["needs"] == std::max(1, 2 - voter));
        for (const json& view : vote.views()) CHECK_FALSE(view.contains("groups"));
        shown = now;
    }
    vote.command("close");
    CHECK(vote.chart().size() == 20);
    CHECK_FALSE(vote.last(vote.projector, "tally").contains("needs"));
    CHECK(listed_round(vote.hall, false).contains("groups"));
}

TEST_CASE("a step is the newest ballot about a third of the time, and a restart or another node gives the same steps") {
    pooled_vote vote(20);
    for (int voter = 0; voter < 20; ++voter) vote.vote(voter, voter);
    for (int voter = 0; voter < 6; ++voter) vote.vote(voter, 20 + voter % 4);
    const std::vector<std::string> lines = vote.lines();
    const auto charts_under = [&](const std::string& secret) {
        room::room node(
            core::identity({"facilitator-key", "stage-key", "organiser-key", secret, "", false, vote.kept_keys}), vote);
        std::vector<std::vector<int>> charts;
        for (const std::string& line : lines)
            if (!node.replay(std::get<entry>(read_entry(line)), leaf_hash(line)).counted_item.empty())
                charts.push_back(votes_in(listed_round(node, true)));
        return charts;
    };
    CHECK(charts_under("secret").back() == vote.chart());
    constexpr int secrets = 100;
    int newest = 0;
    for (int secret = 0; secret < secrets; ++secret) {
        const auto charts = charts_under("secret-" + std::to_string(secret));
        for (std::size_t voter = 2; voter < 20; ++voter)
            newest += added(charts[voter - 1], charts[voter]) == std::vector{static_cast<int>(voter)} ? 1 : 0;
    }
    CHECK(newest > secrets * 18 * 27 / 100);
    CHECK(newest < secrets * 18 * 40 / 100);
}

TEST_CASE("a changed ballot is replaced while it is held, and otherwise waits among other changes") {
    pooled_vote vote(10);
    std::vector<int> everyone(10);
    std::iota(everyone.begin(), everyone.end(), 0);
    for (const int voter : everyone) vote.vote(voter, voter);
    const std::vector<int> shown = vote.chart();
    for (const int held : added(shown, everyone)) vote.vote(held, 20);
    vote.vote(shown[0], shown[0]);  // the same ballot again
    for (const int option : {21, 22})
        for (const int voter : {shown[1], shown[2]}) vote.vote(voter, option);
    CHECK(vote.chart() == shown);

    vote.vote(shown[3], 22);
    CHECK(added(shown, vote.chart()) == std::vector{22});
    const std::vector<int> gone = added(vote.chart(), shown);
    REQUIRE(gone.size() == 1);
    CHECK(std::count(shown.begin() + 1, shown.begin() + 4, gone[0]) == 1);
    vote.command("close");
    CHECK(added(shown, vote.chart()) == std::vector{20, 20, 22, 22, 22});
}

TEST_CASE("abstentions are held like any ballot") {
    pooled_vote vote(5);
    for (const int voter : {0, 1}) vote.send(voter, json::object());
    CHECK(vote.last(vote.console, "tally")["result"]["turnout"]["ballots"] == 0);
    vote.send(2, json::object());
    CHECK(vote.last(vote.console, "tally")["result"]["turnout"]["ballots"] == 1);
}

TEST_CASE("held ballots count towards the quorum") {
    pooled_vote vote(6, json::parse(R"({"decides":true,"params":{"eligible":6,"quorum":"1/2"}})"));
    for (int voter = 0; voter < 4; ++voter) {
        vote.vote(voter, 0);
        const json result = vote.last(vote.console, "tally")["result"];
        CHECK(result["turnout"]["quorum_met"] == (voter >= 2));
        if (voter >= 2) CHECK(result["decision"]["is"] == "adopted");
    }
}

TEST_CASE("an agenda's batch is the number of ballots that are held back, and at least two") {
    const int batch = GENERATE(1, 2, 5);
    pooled_vote vote(8, {{"batch", batch}});
    for (int voter = 0; voter < 8; ++voter) vote.vote(voter, voter);
    CHECK(std::ssize(vote.chart()) == 8 - std::max(batch, 2));
}

TEST_CASE("one or two phones see each ballot at once, until a third has joined") {
    pooled_vote vote(2);
    vote.vote(0, 0);
    vote.vote(1, 1);
    vote.vote(0, 2);
    CHECK(vote.chart() == std::vector{1, 2});
    CHECK_FALSE(vote.last(vote.projector, "tally").contains("needs"));
    vote.join();
    vote.vote(2, 3);
    vote.vote(0, 4);
    CHECK(vote.chart() == std::vector{1, 2});
}

TEST_CASE("locking people out does not turn a vote into a test") {
    pooled_vote vote(2);
    const entry_number since = vote.hall.state().last() + 1;
    vote.join();
    vote.command("lock", {{"since", since}});
    REQUIRE(vote.hall.state().voters() == 2);
    vote.vote(0, 0);
    CHECK(vote.chart().empty());
}

TEST_CASE("a named vote and written answers appear at once") {
    pooled_vote named(5, {{"secrecy", "named"}});
    named.vote(0, 3);
    CHECK(named.chart() == std::vector{3});
    pooled_vote written(10, {{"method", "words"}, {"options", nullptr}});
    for (int voter = 0; voter < 10; ++voter) {
        written.send(voter, {{"words", {"kiln"}}});
        for (const json& view : written.views()) {
            CHECK(view["result"]["scores"]["kiln"] == voter + 1);
            CHECK_FALSE(view.contains("groups"));
        }
    }
}

TEST_CASE("weighted votes and numbers show only their turnout until the close, also when frozen") {
    const bool is_number = GENERATE(false, true);
    const json number = json::parse(R"({"method":"number","options":[{"id":"unit","text":"people"}]})");
    const json weights = json::parse(R"({"params":{"group_weights":{"designers":2}}})");
    pooled_vote vote(12, is_number ? number : weights);
    for (int voter = 0; voter < 12; ++voter)
        vote.send(voter, is_number ? json{{"number", voter}} : json{{"choice", option_id(voter)}});
    for (const std::string step : {"freeze", "thaw"}) {
        vote.command(step, json::object());
        for (const json& view : vote.views()) {
            CHECK_FALSE(view.contains("result"));
            CHECK(view["ballots"] == 12);
        }
    }
    vote.command("close");
    for (const json& view : vote.views()) CHECK(view.at("result")["turnout"]["ballots"] == 12);
}

TEST_CASE("hands and piles of three appear at once and release nothing, and smaller piles wait for the close") {
    pooled_vote vote(5);
    vote.vote(0, 0);
    vote.vote(1, 1);
    vote.command("hands", {{"item", "priorities"}, {"option", option_id(10)}, {"count", 1}});
    vote.add_pile("large-pile", std::vector<json>(3, {{"choice", option_id(11)}}));
    vote.add_pile("small-pile", {{{"choice", option_id(12)}}, {{"spoiled", true}}});
    CHECK(vote.chart() == std::vector{10, 11, 11, 11});
    CHECK_FALSE(vote.last(vote.console, "tally")["result"]["turnout"].contains("spoiled"));
    vote.command("pile", {{"item", "priorities"}, {"round", 1}, {"pile", "large-pile"}, {"state", "withdrawn"}});
    CHECK(vote.chart() == std::vector{10});
    for (const std::string step : {"close", "open"}) {
        vote.command(step);
        CHECK(vote.chart() == std::vector{0, 1, 10, 12});
    }
}

TEST_CASE("a reopened vote starts from the closed result, with empty pools") {
    pooled_vote vote(6);
    for (const int voter : {0, 1, 2}) vote.vote(voter, voter);
    vote.command("close");
    vote.command("open");
    for (const int voter : {3, 4}) vote.vote(voter, voter);
    vote.vote(0, 20);
    CHECK(vote.chart() == std::vector{0, 1, 2});
    vote.vote(5, 5);
    CHECK(vote.chart().size() == 4);
}

TEST_CASE("a freeze keeps the released ballots, and the pool runs while results are frozen or hidden") {
    pooled_vote vote(10);
    for (int voter = 0; voter < 4; ++voter) vote.vote(voter, voter);
    const std::vector<int> shown = vote.chart();
    vote.command("freeze", json::object());
    for (int voter = 4; voter < 7; ++voter) vote.vote(voter, voter);
    CHECK(votes_in(vote.last(vote.projector, "tally")) == shown);
    CHECK(vote.last(vote.projector, "tally")["since"] == 3);
    CHECK(votes_in(listed_round(vote.hall, false)) == shown);
    CHECK(votes_in(vote.last(vote.console, "tally")).size() == 5);
    vote.command("hide");
    vote.vote(7, 7);
    CHECK(votes_in(vote.last(vote.console, "tally")).size() == 6);
    vote.command("reveal");
    CHECK(vote.chart().size() == 6);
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
