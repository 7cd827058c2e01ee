// What a round decided: every verdict with its smallest case, and what must not change it afterwards.
#include "tests/catch.hpp"
#include "tests/core/running.hpp"

#include <sawt/verdict.hpp>

#include <nlohmann/json.hpp>

namespace sawt::tests {

namespace {

using nlohmann::json;

// One vote with these rules; ballots are cast one voter each.
struct vote {
    running w;
    int next = 0;

    explicit vote(const std::string& method, const json& params = json::object(), int options = 2, json more = {})
        : w(plan(method, params, options, std::move(more))) {
        w.acts(deed::open, "q");
    }

    static std::string plan(const std::string& method, const json& params, int options, json more) {
        json item{{"id", "q"}, {"kind", "vote"}, {"method", method}, {"params", params}, {"title", "?"}};
        for (int i = 0; i < options; ++i)
            item["options"].push_back({{"id", std::string(1, char('a' + i))}, {"text", "."}});
        if (more.is_object()) item.update(more);
        return json{{"sawt", 1}, {"title", "t"}, {"languages", {"en"}},
            {"groups", {{{"id", "g"}, {"name", "G"}}, {{"id", "h"}, {"name", "H"}}}}, {"items", {item}}}
            .dump();
    }

    vote& cast(int n, const std::string& ballot, const std::string& group = "g") {
        for (int i = 0; i < n; ++i) {
            const std::string voter = "v" + std::to_string(next++);
            CHECK(!w.does(participant_joined{voter, group}).refused);
            CHECK(
                !w.does(ballot_cast{"id-" + voter, "q", w.state.find("q")->now().number, voter, group, "phone", ballot})
                     .refused);
        }
        return *this;
    }

    const item_state& it() const { return *w.state.find("q"); }
    json now() const { return to_json(verdict_on(it().plan, it().now(), w.state.count(it(), it().now()))); }
    json closed() {
        w.acts(deed::close, "q");
        return now();
    }
};

}  // namespace

TEST_CASE("a majority is more than its share: exactly two thirds are not enough, one ballot above is") {
    vote exactly("plurality", {{"majority", "2/3"}});
    exactly.cast(72, R"({"choice":"a"})").cast(36, R"({"choice":"b"})");
    CHECK(exactly.closed() == json{{"is", "rejected"}, {"needed", "73"}, {"best", "72"}, {"of", "108"}});

    vote above("plurality", {{"majority", "2/3"}});
    above.cast(73, R"({"choice":"a"})").cast(35, R"({"choice":"b"})");
    CHECK(
        above.closed() == json{{"is", "adopted"}, {"options", {"a"}}, {"needed", "73"}, {"best", "73"}, {"of", "108"}});
}

TEST_CASE("a majority of votes that weigh fractions is the least sum above it") {
    vote weighted("plurality", {{"majority", "1/2"}, {"group_weights", {{"g", 1}, {"h", "1/2"}}}});
    weighted.cast(2, R"({"choice":"a"})", "g").cast(4, R"({"choice":"b"})", "h");
    CHECK(weighted.closed() == json{{"is", "rejected"}, {"needed", "5/2"}, {"best", "2"}, {"of", "4"}});
}

TEST_CASE("a quorum that is missed by one is missed, and told in whole ballots") {
    const json rules{{"eligible", 101}, {"quorum", "1/2"}};
    vote missed("plurality", rules);
    CHECK(missed.cast(50, R"({"choice":"a"})").closed() ==
        json{{"is", "no-quorum"}, {"needed", "51"}, {"best", "50"}, {"of", "101"}});
    vote met("plurality", rules);
    CHECK(met.cast(51, R"({"choice":"a"})").closed() == json{{"is", "adopted"}, {"options", {"a"}}});
}

TEST_CASE("a tie for the last of several places leaves only that one open") {
    vote tied("dots", {{"dots", 9}, {"seats", 3}}, 5);
    tied.cast(1, R"({"points":{"a":4,"b":3,"c":1,"d":1}})");
    CHECK(tied.closed() == json{{"is", "tied"}, {"options", {"a", "b"}}, {"open", {"c", "d"}}, {"places", 1}});
}

TEST_CASE("a tie that the declared order parts is told where the loser is named") {
    vote parted("dots", {{"dots", 9}, {"seats", 1}, {"tie_break", "order"}});
    parted.cast(1, R"({"points":{"a":2,"b":2}})");
    CHECK(parted.closed() ==
        json{{"is", "adopted"}, {"options", {"a"}}, {"ties", {{{"option", "b"}, {"with", {"a"}}, {"by", "order"}}}}});
}

TEST_CASE("ties inside a count are told with their round") {
    vote irv("irv");
    irv.cast(2, R"({"ranking":["a"]})").cast(2, R"({"ranking":["b"]})");
    CHECK(irv.closed()["ties"] == json::parse(R"([{"option":"b","with":["a"],"by":"order","round":1}])"));

    vote stv("stv", {{"seats", 1}}, 3);
    stv.cast(2, R"({"ranking":["a"]})").cast(1, R"({"ranking":["b"]})").cast(1, R"({"ranking":["c"]})");
    CHECK(stv.closed()["ties"] == json::parse(R"([{"option":"c","with":["b"],"by":"order","round":1}])"));

    vote budget("pb_greedy", {{"budget", 5}, {"costs", {{"a", 5}, {"b", 5}}}});
    budget.cast(1, R"({"approve":["a","b"]})");
    CHECK(budget.closed()["ties"] == json::parse(R"([{"option":"b","with":["a"],"by":"order"}])"));

    vote shares("pb_mes", {{"budget", 5}, {"costs", {{"a", 5}, {"b", 5}}}});
    shares.cast(1, R"({"approve":["a","b"]})");
    CHECK(shares.closed()["ties"] == json::parse(R"([{"option":"b","with":["a"],"by":"order"}])"));

    for (const char* method : {"seq_phragmen", "seq_pav"}) {
        vote committee(method, {{"seats", 1}});
        committee.cast(1, R"({"approve":["a","b"]})");
        CHECK(committee.closed()["ties"] == json::parse(R"([{"option":"b","with":["a"],"by":"order","round":1}])"));
    }
}

TEST_CASE("equal projects of which votes and not the paper decided are not told as tied") {
    // b costs as much as a and has as many votes, but there is money for both.
    vote enough("pb_greedy", {{"budget", 10}, {"costs", {{"a", 5}, {"b", 5}}}});
    CHECK(!enough.cast(1, R"({"approve":["a","b"]})").closed().contains("ties"));
    vote dearer("pb_greedy", {{"budget", 5}, {"costs", {{"a", 5}, {"b", 6}}}});
    CHECK(!dearer.cast(1, R"({"approve":["a","b"]})").closed().contains("ties"));
}

TEST_CASE("what nobody voted for fills no place") {
    vote few("dots", {{"dots", 5}, {"seats", 4}}, 6);
    CHECK(few.cast(1, R"({"points":{"f":2,"b":1}})").closed() == json{{"is", "adopted"}, {"options", {"f", "b"}}});
    vote committee("seq_phragmen", {{"seats", 2}}, 3);
    CHECK(committee.cast(1, R"({"approve":["c"]})").closed() == json{{"is", "adopted"}, {"options", {"c"}}});
}

TEST_CASE("a circle of majorities decides nothing between those in it") {
    vote circle("condorcet", json::object(), 4);
    circle.cast(1, R"({"ranking":["a","b","c","d"]})")
        .cast(1, R"({"ranking":["b","c","a","d"]})")
        .cast(1, R"({"ranking":["c","a","b","d"]})");
    CHECK(circle.closed() == json{{"is", "tied"}, {"open", {"a", "b", "c"}}, {"places", 1}});
}

TEST_CASE("a void winner leaves its place open and says who is next") {
    vote one("plurality", json::object(), 3);
    one.cast(3, R"({"choice":"a"})").cast(2, R"({"choice":"b"})").cast(1, R"({"choice":"c"})");
    one.w.acts(deed::close, "q");
    one.w.annuls("q", "no such thing", "a");
    CHECK(one.now() == json{{"is", "void"}, {"open", {"b"}}, {"places", 1}});

    vote several("dots", {{"dots", 9}, {"seats", 2}}, 3);
    several.cast(1, R"({"points":{"a":4,"b":3,"c":1}})");
    several.w.acts(deed::close, "q");
    several.w.annuls("q", "no such thing", "a");
    CHECK(several.now() == json{{"is", "adopted"}, {"options", {"b"}}, {"open", {"c"}}, {"places", 1}});

    several.w.annuls("q", "the wrong question");
    CHECK(several.now() == json{{"is", "void"}});
}

TEST_CASE("a question that decides nothing is an opinion, unless its item says otherwise") {
    vote words("words", json::object(), 0);
    CHECK(words.cast(1, R"({"words":["leather"]})").closed() == json{{"is", "opinion"}});
    for (const char* method : {"score", "delphi", "agreement"}) {
        vote asked(method, {{"min", 0}, {"max", 9}});
        CHECK(asked.cast(1, R"({"scores":{"a":5,"b":4}})").closed() == json{{"is", "opinion"}});
    }
    vote decides("score", {{"min", 0}, {"max", 9}}, 2, {{"decides", true}});
    CHECK(decides.cast(1, R"({"scores":{"a":5,"b":4}})").closed() == json{{"is", "adopted"}, {"options", {"a"}}});
    vote asks("plurality", json::object(), 2, {{"decides", false}});
    CHECK(asks.cast(1, R"({"choice":"a"})").closed() == json{{"is", "opinion"}});
}

TEST_CASE("a second round without ballots changes nothing, and the facilitator can name another one") {
    vote town("plurality");
    town.cast(2, R"({"choice":"a"})").closed();
    CHECK(town.it().standing()->number == 1);
    town.w.acts(deed::round, "q");
    town.w.acts(deed::open, "q");
    CHECK(town.it().standing()->number == 1);
    CHECK(town.closed() == json{{"is", "empty"}});
    CHECK(town.it().standing()->number == 1);
    // What the room is shown then is what stands.
    CHECK(!town.it().rounds.front().revealed);
    town.w.acts(deed::reveal, "q");
    CHECK(town.it().rounds.front().revealed);

    town.w.acts(deed::round, "q");
    town.w.acts(deed::open, "q");
    town.cast(1, R"({"choice":"b"})").closed();
    CHECK(town.it().standing()->number == 3);
    const auto stands = [&](round_number round) {
        act done;
        done.what = deed::stands;
        done.item = "q";
        done.round = round;
        done.id = "act-" + std::to_string(town.w.state.last());
        return town.w.does(done).refused.has_value();
    };
    CHECK(stands(2));  // it has no ballot
    CHECK(!stands(1));
    CHECK(town.it().standing()->number == 1);
    // What is void does not stand, whoever named it.
    act annul;
    annul.what = deed::annul;
    annul.item = "q";
    annul.round = 1;
    annul.text = local_text{{{"", "the wrong question"}}};
    CHECK(!town.w.does(annul).refused);
    CHECK(town.it().standing()->number == 3);
    CHECK(stands(1));
}

TEST_CASE("who could vote is fixed at the close") {
    vote morning("plurality");
    morning.cast(4, R"({"choice":"a"})", "g").cast(2, R"({"choice":"b"})", "h");
    for (const char* who : {"v0", "v1", "v2"})
        morning.w.does(participant_joined{who, "h"});  // the wrong group until now
    CHECK(morning.closed()["is"] == "adopted");
    const auto could = [&] { return morning.w.state.could_vote(morning.it(), morning.it().rounds.front()); };
    CHECK(could().all == 6);
    CHECK(could().of("g") == 4);
    CHECK(could().of("h") == 2);
    morning.w.does(participant_joined{"late", "g"});
    morning.w.does(participant_joined{"v3", "h"});
    CHECK(could().all == 6);
    CHECK(could().of("g") == 4);
}

TEST_CASE("a close may say who was there, and ballots on their way are not too many for it") {
    vote afternoon("plurality");
    for (const char* who : {"m1", "m2", "m3"}) afternoon.w.does(participant_joined{who, "g"});  // gone home by now
    afternoon.cast(2, R"({"choice":"a"})", "h");
    act close;
    close.what = deed::close;
    close.item = "q";
    close.voters = attendance{2, {{"g", 1}, {"h", 1}}};
    CHECK(!afternoon.w.does(close).refused);
    CHECK(read_entry(afternoon.w.lines.back()).index() == 0);
    CHECK(afternoon.w.lines.back().find(R"("voters":{"all":2,"groups":{"g":1,"h":1}})") != std::string::npos);
    const attendance could = afternoon.w.state.could_vote(afternoon.it(), afternoon.it().now());
    CHECK(could.all == 3);
    CHECK(could.of("h") == 2);
}

TEST_CASE("a wording that changes after the first ballot is kept with how many had read it") {
    vote asked("plurality");
    const auto amends = [&](const char* text) {
        act done;
        done.what = deed::amend;
        done.item = "q";
        done.option = "a";
        done.text = local_text{{{"", text}}};
        asked.w.does(done);
    };
    amends("before anybody voted");
    asked.cast(3, R"({"choice":"a"})");
    amends("Jordan, Egypt");
    REQUIRE(asked.it().amended.size() == 1);
    CHECK(asked.it().amended.front().before.in("") == "before anybody voted");
    CHECK(asked.it().amended.front().after.in("") == "Jordan, Egypt");
    CHECK(asked.it().amended.front().ballots == 3);
}

namespace {

// "a" is adopted, and "b", "c" and "d" are tied for the other places.
struct tied_vote : vote {
    explicit tied_vote(int seats) : vote("approval", {{"seats", seats}}, 5) {
        cast(1, R"({"approve":["a","b","c","d"]})").cast(1, R"({"approve":["a"]})");
    }

    // The reason if it is refused, else "".
    std::string choose(std::vector<std::string> options) {
        act command;
        command.what = deed::tiebreak;
        command.item = "q";
        command.texts = std::move(options);
        const applied did = w.does(command);
        return did.refused ? did.refused->problem : "";
    }
};

}  // namespace

TEST_CASE("a tie-break adopts the chosen option, and can be changed and withdrawn") {
    tied_vote tie(2);
    const json undecided = tie.closed();
    const std::string check = tie.it().now().check;
    REQUIRE(tie.choose({"c"}).empty());
    CHECK(tie.now() == json::parse(R"({"is":"adopted","options":["a","c"],
        "tie_break":{"options":["c"],"among":["b","c","d"],"places":1}})"));
    REQUIRE(tie.choose({"d"}).empty());
    CHECK(tie.now()["options"] == json::array({"a", "d"}));
    CHECK(tie.it().now().check == check);
    REQUIRE(tie.choose({}).empty());
    CHECK(tie.now() == undecided);
}

TEST_CASE("a tie-break names only tied options of a closed round, and no more than there are places") {
    tied_vote tie(2);
    CHECK(tie.choose({"b"}) == "close the vote before you break a tie");
    const json undecided = tie.closed();
    CHECK(tie.choose({"b", "c"}) == "options must name at most 1 of the tied options");
    for (const std::vector<std::string>& wrong : {std::vector<std::string>{"a"}, {"e"}, {"x"}, {}})
        CHECK_FALSE(tie.choose(wrong).empty());
    CHECK(tie.now() == undecided);

    tied_vote clear(1);
    clear.closed();
    CHECK(clear.choose({"b"}) == "the round has no tie for the last place");
}

TEST_CASE("a tie-break for fewer places leaves the others tied, and reopening the round clears it") {
    tied_vote tie(3);
    const json undecided = tie.closed();
    CHECK_FALSE(tie.choose({"b", "b"}).empty());
    REQUIRE(tie.choose({"b"}).empty());
    CHECK(tie.now()["is"] == "tied");
    CHECK(tie.now()["open"] == json::array({"c", "d"}));
    CHECK(tie.now()["places"] == 1);
    tie.w.acts(deed::open, "q");
    CHECK(tie.closed() == undecided);
}

TEST_CASE("a tie-break can fill an annulled option's place, and nobody moves up if its own choice is annulled") {
    tied_vote tie(2);
    tie.closed();
    REQUIRE(tie.choose({"b"}).empty());
    tie.w.annuls("q", "sample", "b");
    CHECK(tie.now()["options"] == json::array({"a"}));
    CHECK(tie.now()["open"] == json::array({"c", "d"}));

    tied_vote vacated(2);
    vacated.closed();
    vacated.w.annuls("q", "sample", "a");
    REQUIRE(vacated.choose({"b", "d"}).empty());
    CHECK(vacated.now()["is"] == "adopted");
    CHECK(vacated.now()["options"] == json::array({"b", "d"}));
    CHECK_FALSE(vacated.now().contains("open"));
}

}  // namespace sawt::tests
