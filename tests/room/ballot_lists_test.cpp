// The lists of sealed rounds: which groups they name, and what closing, reopening, annulling and archiving do to them.
#include "tests/room/commands.hpp"

namespace sawt::test::ballot_lists {

namespace {

using group_ballots = std::map<std::string, int>;

std::string listing_agenda(const json& vote, const json& head) {
    json item = json::parse(R"({"id":"v","kind":"vote","title":"Vote","method":"plurality","results":"live",
      "options":[{"id":"a","text":"A"},{"id":"b","text":"B"}]})");
    item.merge_patch(vote);
    json more = json::parse(R"({"settings":{"group_limit":5,"group_required":false},
      "groups":[{"id":"g","name":"G"},{"id":"h","name":"H"},{"id":"i","name":"I"},{"id":"j","name":"J"}]})");
    more.merge_patch(head);
    return agenda_with(json::array({item}).dump().c_str(), more);
}

struct listed_vote : bench {
    explicit listed_vote(const json& vote = json::object(), const json& head = json::object())
        : bench(listing_agenda(vote, head)) {
        step("open");
    }

    void step(const char* name) { must_run(*this, desk, {{"do", name}, {"item", "v"}}); }
    json cause_of(const char* name) { return command(*this, desk, {{"do", name}, {"item", "v"}})["cause"]; }
    const vote_round& round() const { return hall.state().find("v")->now(); }
    json result() { return json::parse(hall.results(true))["items"][0]["rounds"].back(); }

    member_id join(const std::string& group = "") {
        phones.push_back(
            phone(*this, static_cast<int>(phones.size()) + 1, group.empty() ? json::object() : json{{"group", group}}));
        return phones.back();
    }
    void cast(member_id who, const json& ballot) {
        REQUIRE(vote(*this, who, "v", ballot, static_cast<int>(round().number))["type"] == "receipt");
    }
    void add_voters(const group_ballots& groups, const char* choice = "a") {
        for (const auto& [group, people] : groups)
            for (int i = 0; i < people; ++i) cast(join(group), {{"choice", choice}});
    }

    // The ballots of the last list, and those of the result, by the group that each gives them.
    group_ballots listed() const {
        group_ballots groups;
        for (const std::string& line : lines())
            if (const json one = json::parse(line);
                one["type"] == "opened" && one.value("close", round().closed) == round().closed)
                ++groups[one.value("group", "")];
        return groups;
    }
    group_ballots shown() {
        group_ballots groups;
        for (const json& group : result().value("groups", json::array()))
            if (group["ballots"] > 0) groups[group["id"]] = group["ballots"];
        return groups;
    }

    member_id desk = facilitator();
    std::vector<member_id> phones;
};

const json secret_rules{{"secrecy", "secret"}, {"results", "hidden"}};

}  // namespace

TEST_CASE("a list and its result merge the groups with few ballots, whenever their voters joined") {
    const auto [voters, expected] = GENERATE(table<group_ballots, group_ballots>({
        {{{"g", 5}, {"h", 6}, {"i", 7}}, {{"g", 5}, {"h", 6}, {"i", 7}}},
        {{{"g", 1}, {"h", 7}, {"i", 6}}, {{"h", 7}, {"others", 7}}},
        {{{"g", 2}, {"h", 3}, {"i", 5}}, {{"i", 5}, {"others", 5}}},
        {{{"", 2}, {"g", 5}, {"h", 6}}, {{"h", 6}, {"others", 7}}},
    }));
    listed_vote day;
    day.add_voters(voters);
    day.step("close");
    CHECK(day.listed() == expected);
    CHECK(day.shown() == expected);
}

TEST_CASE("a small group keeps its company when the vote is held again") {
    listed_vote day;
    day.add_voters({{"g", 1}, {"h", 5}, {"i", 6}});
    day.step("close");
    day.step("open");
    day.add_voters({{"h", 2}});
    day.step("close");
    CHECK(day.listed() == group_ballots{{"i", 6}, {"others", 8}});
}

TEST_CASE("a second list names a group only on ballots that could belong to several of its voters") {
    struct reopening {
        group_ballots early, late, listed, shown;
        int ungrouped;
    };
    const auto [early, late, listed, shown, ungrouped] = GENERATE(values<reopening>({
        // The late ballots of g and h join the small groups.
        {{{"g", 6}, {"h", 7}, {"i", 8}, {"j", 2}, {"", 3}}, {{"g", 1}, {"h", 2}, {"i", 3}},
            {{"g", 6}, {"h", 7}, {"i", 11}, {"others", 8}}, {{"g", 6}, {"h", 7}, {"i", 11}, {"others", 8}}, 3},
        // Without small groups, they are too few for a result of their own.
        {{{"g", 10}, {"h", 10}, {"i", 10}}, {{"g", 1}, {"h", 2}, {"i", 3}}, {{"h", 10}, {"i", 13}, {"others", 13}},
            {{"h", 10}, {"i", 13}, {"others", 13}}, 2},
        // Latecomers of one group have nobody to hide among, so the result by group stays whole.
        {{{"g", 6}, {"h", 7}}, {{"g", 2}}, {{"g", 8}, {"h", 7}}, {{"g", 8}, {"h", 7}}, 0},
        // Voting was closed by mistake, and the first list had no groups.
        {{{"g", 1}, {"h", 2}, {"i", 1}, {"j", 1}}, {{"g", 5}, {"h", 6}, {"i", 7}, {"j", 8}},
            {{"g", 5}, {"h", 6}, {"i", 7}, {"j", 8}, {"others", 5}},
            {{"g", 5}, {"h", 6}, {"i", 7}, {"j", 8}, {"others", 5}}, 5},
        // Each group has three ballots on both sides of the reopening.
        {{{"g", 3}, {"h", 4}}, {{"g", 3}, {"h", 3}}, {{"g", 6}, {"h", 7}}, {{"g", 6}, {"h", 7}}, 0},
        {{{"g", 2}, {"h", 3}, {"i", 5}}, {}, {{"i", 5}, {"others", 5}}, {{"i", 5}, {"others", 5}}, 0},
    }));
    listed_vote day;
    day.add_voters(early);
    day.step("close");
    day.step("open");
    day.add_voters(late, "b");
    // A third list must not name what the second concealed.
    for (const char* next : {"open", "reveal"}) {
        day.step("close");
        CHECK(day.listed() == listed);
        CHECK(day.shown() == shown);
        CHECK(std::cmp_equal(day.round().list.ungrouped, ungrouped));
        const json result = day.result();
        for (const json& group : result["groups"]) {
            const auto people = [&](const group_ballots& voters) {
                return voters.contains(group["id"]) ? voters.at(group["id"]) : 0;
            };
            // Beside a total, the ballots that left their group would look like people who did not vote.
            const int total = group.contains("merged") ? group["ballots"].get<int>() : people(early) + people(late);
            CHECK(group.value("of", 0) == (ungrouped == 0 ? total : 0));
        }
        CHECK(result["explained"].contains("robust") == (ungrouped == 0));
        day.step(next);
    }
}

TEST_CASE("late ballots keep their groups and weights in a weighted vote") {
    listed_vote day(json{{"params", {{"group_weights", {{"g", 3}}}}}});
    day.add_voters({{"g", 5}, {"h", 5}});
    day.step("close");
    day.step("open");
    day.add_voters({{"g", 1}, {"h", 1}}, "b");
    day.step("close");
    CHECK(day.result()["result"]["scores"] == json{{"a", 20}, {"b", 4}});
}

TEST_CASE("a higher limit merges more of a listed round's groups") {
    listed_vote day;
    day.add_voters({{"g", 1}, {"h", 5}, {"i", 6}, {"j", 9}});
    day.step("close");
    must_run(day, day.desk, {{"do", "agenda"}, {"what", {{"settings", {{"group_limit", 7}}}}}});
    CHECK(day.shown() == group_ballots{{"j", 9}, {"others", 12}});
}

TEST_CASE("merged groups keep their weights, and their names only if the weights differ") {
    const int weight_of_h = GENERATE(3, 2);
    listed_vote day(json{{"params", {{"group_weights", {{"g", 3}, {"h", weight_of_h}}}}}});
    day.add_voters({{"g", 2}, {"h", 3}});
    day.add_voters({{"i", 5}}, "b");
    day.step("close");
    CHECK(day.result()["result"]["scores"] == json{{"a", 6 + 3 * weight_of_h}, {"b", 5}});
    CHECK(day.listed() ==
        (weight_of_h == 3 ? group_ballots{{"i", 5}, {"others", 5}} : group_ballots{{"g", 2}, {"h", 3}, {"i", 5}}));
    CHECK(day.shown().empty() == (weight_of_h != 3));
}

TEST_CASE("a list is refused an entry of an earlier close, or one too many for a group") {
    listed_vote day;
    day.add_voters({{"g", 5}, {"h", 5}});
    day.step("close");
    const entry_number first_close = day.round().closed;
    day.step("open");
    day.step("close");
    workshop state;
    for (const std::string& line : day.lines()) {
        const entry one = std::get<entry>(read_entry(line));
        if (const auto* listed = std::get_if<ballot_opened>(&one.what);
            listed != nullptr && listed->close != first_close) {
            ballot_opened stale = *listed, misplaced = *listed;
            stale.close = first_close;
            CHECK(state.objection(stale));
            misplaced.group = listed->group == "g" ? "h" : "g";
            if (listed->place == 10) CHECK(state.objection(misplaced));
        }
        CHECK_FALSE(state.apply(one, leaf_hash(line)).refused);
    }
    CHECK(state.find("v")->now().check == day.round().check);
}

TEST_CASE("reopening keeps every ballot, lets voters change theirs, and notices another winner") {
    listed_vote day;
    day.add_voters({{"g", 3}});
    day.add_voters({{"g", 2}}, "b");
    day.step("close");
    day.step("open");
    CHECK(day.result()["result"]["scores"] == json{{"a", 3}, {"b", 2}});
    day.cast(day.phones.front(), {{"choice", "b"}});
    day.step("close");
    CHECK(day.result()["result"]["scores"] == json{{"a", 2}, {"b", 3}});
    CHECK(day.round().has_other_winners);
}

TEST_CASE("screens get a close together with its result, and its receipt follows the list") {
    listed_vote day;
    const member_id screen = projector(day);
    day.add_voters({{"g", 6}});
    day.pass(200);
    day.forget();
    day.acts(day.desk, "close-1-1", R"("do":"close","item":"v")");
    day.hall.follow(day.log->append(std::exchange(day.proposed, {})).value(), day.now);
    const bool is_slow = GENERATE(false, true);
    day.pass(is_slow ? 1000 : 100);
    CHECK(day.got(screen, "change").size() == (is_slow ? 1 : 0));
    CHECK(day.got(day.desk, "receipt").empty());
    CHECK(json::parse(day.hall.results(true))["counting"] == true);
    day.flush();
    CHECK(day.got(screen, "change").front()["do"] == "close");
    CHECK(day.last(screen, "change")["items"][0]["check"] == day.round().check);
    CHECK(day.last(screen, "tally")["result"]["scores"]["a"] == 6);
    CHECK(day.got(day.desk, "receipt").size() == 1);
}

TEST_CASE("a close that is interrupted at any entry ends with the same list") {
    listed_vote day;
    day.add_voters({{"g", 1}, {"h", 5}, {"i", 6}});
    day.step("close");
    day.step("open");
    day.step("close");
    const std::vector<std::string> whole = day.lines();
    for (entry_number kept = day.round().closed; kept < whole.size(); ++kept) {
        bench again({whole.begin(), whole.begin() + static_cast<std::ptrdiff_t>(kept)}, day.kept_keys);
        again.pass(100);
        again.flush();
        CHECK(again.lines() == whole);
    }
}

TEST_CASE("a long list is decrypted on another thread, and commands wait for it") {
    struct with_thread : listed_vote {
        std::vector<std::function<void()>> waiting;
        void run_elsewhere(std::function<void()> work, std::function<void()> then) override {
            waiting = {std::move(work), std::move(then)};
        }
    } day;
    for (int i = 1; i <= 501; ++i) {
        const member_id who = day.joins(json{{"type", "hello"}, {"role", "voter"}, {"token", phone_secret(i)}}.dump());
        day.says(who, R"({"type":"cast","id":"the-same-id","item":"v","round":1,"ballot":{"choice":"a"}})");
        day.hall.leave(who);
    }
    day.flush();
    day.acts(day.desk, "close-1-1", R"("do":"close","item":"v")");
    day.acts(day.desk, "open-again", R"("do":"open","item":"v")");
    day.flush();
    CHECK(day.round().is_opening());
    CHECK(last_answer(day, day.desk, "open-again").is_null());
    for (const auto& step : std::exchange(day.waiting, {})) step();
    day.flush();
    CHECK(last_answer(day, day.desk, "open-again")["type"] == "receipt");
    CHECK(day.result()["result"]["scores"]["a"] == 501);
}

TEST_CASE("a node shows only the turnout until it has the round's key, and then the same chart") {
    listed_vote day;
    day.add_voters({{"g", 4}});
    day.add_voters({{"g", 4}}, "b");
    bench other(day.lines(), {});
    const member_id desk = other.facilitator();
    CHECK(other.last(desk, "welcome")["tallies"][0]["ballots"] == 8);
    CHECK_FALSE(other.last(desk, "welcome")["tallies"][0].contains("result"));
    other.hall.take_round_keys(day.kept_keys);
    other.pass(100);
    CHECK(other.last(desk, "tally")["result"] == day.result()["result"]);
}

TEST_CASE("archiving destroys an anonymous round's key, and with it the way from a voter to a ballot") {
    listed_vote day;
    day.add_voters({{"g", 3}});
    day.step("close");
    day.pass(100);
    CHECK(day.last(phone(day, 1), "welcome")["mine"]["v"]["ballot"]["choice"] == "a");
    for (const char* name : {"archive", "unarchive"}) must_run(day, day.desk, {{"do", name}});
    day.pass(100);
    day.flush();
    CHECK(day.kept_keys.empty());
    CHECK_FALSE(day.last(phone(day, 1), "welcome")["mine"]["v"].contains("ballot"));
    CHECK(day.cause_of("open") == "reopen-without-key");
    CHECK(day.result()["result"]["scores"]["a"] == 3);
}

TEST_CASE("a Delphi vote compares its sealed rounds voter by voter") {
    listed_vote day(json{{"method", "delphi"}, {"params", {{"min", 1}, {"max", 9}}}});
    for (int i = 1; i <= 6; ++i) day.cast(day.join("g"), {{"scores", {{"a", i}}}});
    for (const char* name : {"close", "round", "open"}) day.step(name);
    for (int i = 1; i <= 5; ++i) day.cast(day.phones[i - 1], {{"scores", {{"a", i == 2 ? 7 : i}}}});
    day.cast(day.join("g"), {{"scores", {{"a", 9}}}});
    for (const char* name : {"close", "open", "close"}) day.step(name);
    const json shift = day.result()["result"]["shift"]["a"];
    CHECK(shift["both"] == 5);
    CHECK(shift["changed"] == 1);
}

TEST_CASE("a secret round with too few ballots can be reopened until it is listed, annulled or repeated") {
    listed_vote day(secret_rules);
    day.add_voters({{"g", 4}});
    const member_id fifth = day.join("g");
    day.step("close");
    day.pass(100);
    day.flush();
    CHECK(day.result()["result"]["decision"]["is"] == "withheld");
    REQUIRE(day.kept_keys.size() == 1);
    SECTION("reopened") {
        day.step("open");
        day.cast(fifth, {{"choice", "b"}});
        day.step("close");
        CHECK(day.result()["result"]["scores"] == json{{"a", 4}, {"b", 1}});
        CHECK_FALSE(day.round().has_other_winners);
        CHECK(day.cause_of("open") == "reopen-secret");
    }
    SECTION("annulled") {
        must_run(day, day.desk, {{"do", "void"}, {"item", "v"}, {"text", "Mistake"}});
        day.step("restore");
        CHECK(day.cause_of("open") == "reopen-secret");
    }
    SECTION("repeated") { day.step("round"); }
    day.pass(100);
    day.flush();
    CHECK(day.kept_keys.empty());
}

TEST_CASE("a secret vote below the limit has a result if three or more are all who are present, or all members voted") {
    const auto [joined, voted, members, present, has_result] = GENERATE(table<int, int, int, int, bool>({
        {3, 3, 0, 0, true},
        {4, 3, 0, 0, false},
        {4, 3, 0, 3, true},
        {3, 3, 0, 4, false},
        {2, 2, 0, 0, false},
        {2, 2, 3, 2, false},
        {3, 2, 2, 0, true},
    }));
    listed_vote day(secret_rules, members == 0 ? json::object() : json{{"meeting", {{"members", members}}}});
    day.add_voters({{"g", voted}});
    for (int i = voted; i < joined; ++i) day.join("g");
    json close{{"do", "close"}, {"item", "v"}};
    if (present > 0) close["present"] = present;
    must_run(day, day.desk, close);
    CHECK(day.listed().empty() != has_result);
}

TEST_CASE("a round that is annulled while open is listed if it is anonymous, and never if it is secret") {
    const bool is_secret = GENERATE(false, true);
    listed_vote day(is_secret ? secret_rules : json::object());
    day.add_voters({{"g", 6}});
    must_run(day, day.desk, {{"do", "void"}, {"item", "v"}, {"text", "Mistake"}});
    day.pass(100);
    day.flush();
    CHECK(day.listed().empty() == is_secret);
    CHECK(day.kept_keys.empty() == is_secret);
    CHECK(day.result()["ballots"] == 6);
    CHECK(day.cause_of("restore") == (is_secret ? json("restore-unread") : json()));
}

TEST_CASE("only ideas that somebody wrote can be sorted while their round is open") {
    listed_vote day(json{{"method", "words"}, {"options", nullptr}});
    day.cast(day.join("g"), {{"words", {"Wool"}}});
    const auto sort = [&](const char* idea) {
        return command(day, day.desk,
            {{"do", "sort"}, {"item", "v"}, {"options", {idea}}, {"what", {{"topic", "t"}, {"new", true}}}});
    };
    CHECK(sort("Silk")["cause"] == "no-such-idea");
    CHECK(sort("Wool")["type"] == "receipt");
    day.step("close");
    CHECK(day.result()["result"]["topics"].size() == 1);
}

}  // namespace sawt::test::ballot_lists
