// The strategy, followed back from the log: priorities, tables that write, projects that are chosen, people who help.
#include "server/core/decide.hpp"
#include "server/core/frames.hpp"
#include "server/core/views.hpp"
#include "tests/catch.hpp"
#include "tests/core/running.hpp"

#include <sawt/plan.hpp>

#include <nlohmann/json.hpp>

using namespace sawt;
using nlohmann::json;

namespace {

constexpr const char* tables_day = R"({"items":[
  {"id":"swot","kind":"swot","lines":{"threats":[{"id":"t1","text":"Cheap imports"}],"weaknesses":[{"id":"w1","text":"No testing"},{"id":"w2","text":"Old machines"}]},"title":"SWOT"},
  {"id":"priorities","kind":"vote","method":"dots","options":[{"answers":["w1"],"id":"lab","text":"Laboratory"},{"id":"school","text":"Training"},{"id":"shop","text":"Online shop"}],"params":{"dots":5,"seats":2},"title":"Priorities"}],
  "languages":["en"],"sawt":1,"title":"A day"})";

struct afternoon : tests::running {
    afternoon() : running(tables_day) {}

    applied casts(const std::string& item, const std::string& voter, json ballot) {
        return does(core::ballot_of(state, {core::role::voter, voter, ""},
            {"id-" + std::to_string(state.last()), item, state.find(item)->now().number, ballot.dump()}));
    }
    applied adds(const json& what) {
        act done;
        done.what = deed::add;
        done.body = what.dump();
        return does(done);
    }
    void votes_on_priorities() {
        acts(deed::open, "priorities");
        casts("priorities", "v1", {{"points", {{"lab", 3}, {"school", 2}}}});
        casts("priorities", "v2", {{"points", {{"lab", 4}, {"shop", 1}}}});
        acts(deed::close, "priorities");
    }
    void sits_at_tables() {
        const auto works_on = [](const char* id, const char* option) {
            return json{{"id", id}, {"text", option}, {"from", {{{"item", "priorities"}, {"options", {option}}}}}};
        };
        REQUIRE_FALSE(adds({{"id", "tables"}, {"kind", "vote"}, {"title", "Tables"}, {"method", "sheets"},
                               {"params", {{"costs", {10000, 50000}}, {"money", "EUR"}}},
                               {"options", {works_on("1", "lab"), works_on("2", "lab"), works_on("3", "school")}}})
                          .refused);
        acts(deed::open, "tables");
    }
    applied writes(const std::string& table, json sheets, entry_number after = 0) {
        return casts("tables", "whoever", {{"table", table}, {"after", after}, {"sheets", std::move(sheets)}});
    }
    json told() const { return to_json(plan_of(state), true); }
    bool is_open(const char* is, const char* text) const {
        const json ends = told()["open"];
        return std::any_of(
            ends.begin(), ends.end(), [&](const json& one) { return one["is"] == is && one["text"] == text; });
    }
};

}  // namespace

TEST_CASE("a table is the voter: whoever writes goes on from its newest ballot, or is told of it") {
    afternoon w;
    w.votes_on_priorities();
    w.sits_at_tables();
    CHECK_FALSE(w.writes("1", {{{"what", "Quotes"}}}).refused);
    const entry_number first = w.state.last();
    CHECK(w.state.find("tables")->now().ballots.find("table-1")->entry == first);
    CHECK(w.writes("1", {{{"lead", "Union"}}}).refused->why == reason::overtaken);
    CHECK(json::parse(core::newest_ballot(core::visible_voter(w.visible_to(core::role::voter)), "tables",
              "table-1"))["ballot"]["sheets"][0]["what"] == "Quotes");
    CHECK_FALSE(w.writes("1", {{{"what", "Quotes"}, {"lead", "Union"}}}, first).refused);
    CHECK(w.does(ballot_cast{"id-forged-1", "tables", 1, "table-2", "", "phone", R"({"sheets":[],"table":"1"})"})
              .refused->why == reason::bad_message);

    // While they write, the wall sees it, and phones are sent nothing.
    const auto tally = [&](core::role who) { return json::parse(w.tally_for(who, "tables")); };
    CHECK(tally(core::role::stage)["result"]["sheets"]["1-1"]["lead"] == "Union");
    CHECK_FALSE(tally(core::role::voter).contains("result"));
    CHECK(tally(core::role::stage)["attendance"]["of"] == 3);
}

TEST_CASE("the plan is what the threads of the log lead to") {
    afternoon w;
    w.votes_on_priorities();
    w.sits_at_tables();
    w.writes("1",
        {{{"what", "Buy a testing machine"}, {"lead", "Union"}, {"step", "Three quotes"}, {"by", "2027-01"},
            {"cost", "b"}}});
    w.writes("2", {{{"what", "Standard for soles"}, {"cost", "c"}}});
    w.acts(deed::close, "tables");
    REQUIRE_FALSE(
        w.adds(
             {{"id", "first"}, {"kind", "vote"}, {"title", "Which first?"}, {"method", "approval"},
                 {"options",
                     {{{"id", "1"}, {"text", "Machine"}, {"from", {{{"item", "tables"}, {"options", {"1-1"}}}}}},
                         {{"id", "2"}, {"text", "Standard"}, {"from", {{{"item", "tables"}, {"options", {"2-1"}}}}}}}}})
            .refused);
    w.acts(deed::open, "first");
    w.casts("first", "v1", {{"approve", {"1"}}});
    w.acts(deed::close, "first");

    // Who helps is asked of what was chosen: the thread goes on over that vote.
    REQUIRE_FALSE(
        w
            .adds({{"id", "helpers"}, {"kind", "vote"}, {"title", "Who helps?"}, {"method", "approval"},
                {"secrecy", "named"}, {"decides", false},
                {"options", {{{"id", "1"}, {"text", "Machine"}, {"from", {{{"item", "first"}, {"options", {"1"}}}}}}}}})
            .refused);
    w.does(participant_joined{"p1", "", "A helper (sample)"});
    w.acts(deed::open, "helpers");
    w.does(ballot_cast{"id-helper-1", "helpers", 1, "p1", "", "phone", R"({"approve":["1"]})"});
    w.acts(deed::close, "helpers");

    const json plan = w.told();
    CHECK(plan["objectives"][0]["projects"][0]["names"] == json::array({"A helper (sample)"}));
    CHECK_FALSE(to_json(plan_of(w.state), false)["objectives"][0]["projects"][0].contains("names"));
    REQUIRE(plan["objectives"].size() == 2);
    const json lab = plan["objectives"][0];
    CHECK(lab["text"] == "Laboratory");
    CHECK(lab["share"] == "7/10");
    CHECK(lab["people"] == 2);
    CHECK(lab["answers"] == json::array({"No testing"}));
    REQUIRE(lab["projects"].size() == 2);
    CHECK(lab["projects"][0]["chosen"] == true);
    CHECK(lab["projects"][0]["cost"] == json{{"above", 10000}, {"upto", 50000}});
    CHECK(lab["projects"][1]["id"] == "2-1");
    CHECK(plan["cost"] == json{{"above", 10000}, {"upto", 50000}});
    CHECK(w.is_open("no-project", "Training"));
    CHECK_FALSE(w.is_open("not-chosen", "Standard for soles"));
    CHECK_FALSE(w.is_open("not-adopted", "Online shop"));
    CHECK(w.is_open("unanswered", "Old machines"));
    CHECK(w.is_open("unanswered", "Cheap imports"));
    CHECK_FALSE(w.is_open("unanswered", "No testing"));
}

TEST_CASE("a day that stopped early has a plan too") {
    afternoon w;
    CHECK(w.told()["objectives"].empty());
    CHECK(w.is_open("unanswered", "No testing"));
    w.votes_on_priorities();
    CHECK(w.told()["objectives"].size() == 2);
    CHECK_FALSE(w.is_open("no-project", "Laboratory"));  // no group work is planned
    w.sits_at_tables();
    CHECK(w.is_open("no-project", "Laboratory"));
}

TEST_CASE("tables with themes of their own make a plan, and nobody's vote on their projects takes its place") {
    afternoon w;
    REQUIRE_FALSE(w.adds({{"id", "tables"}, {"kind", "vote"}, {"title", "Tables"}, {"method", "sheets"},
                             {"options", {{{"id", "1"}, {"text", "A fair"}}, {{"id", "2"}, {"text", "A label"}}}}})
                      .refused);
    w.acts(deed::open, "tables");
    w.writes("1", {{{"what", "Book the hall"}}});
    w.acts(deed::close, "tables");
    REQUIRE_FALSE(
        w
            .adds({{"id", "first"}, {"kind", "vote"}, {"title", "Which first?"}, {"method", "approval"},
                {"options", {{{"id", "1"}, {"text", "Hall"}, {"from", {{{"item", "tables"}, {"options", {"1-1"}}}}}}}}})
            .refused);
    w.acts(deed::open, "first");
    w.casts("first", "v1", {{"approve", {"1"}}});
    w.acts(deed::close, "first");
    const json plan = w.told();
    REQUIRE(plan["objectives"].size() == 2);
    CHECK(plan["objectives"][0]["text"] == "A fair");
    CHECK(plan["objectives"][0]["option"] == "table-1");
    CHECK(plan["objectives"][0]["projects"][0]["chosen"] == true);
    CHECK(w.is_open("no-project", "A label"));
    CHECK(w.is_open("no-lead", "Hall"));
    CHECK_FALSE(w.is_open("no-cost", "Hall"));  // nobody was asked for one
}

TEST_CASE("a question on which nobody voted is still open, and an annulled priority has its reason") {
    afternoon w;
    w.acts(deed::open, "priorities");
    CHECK_FALSE(w.is_open("no-ballots", "Priorities"));
    w.acts(deed::close, "priorities");
    CHECK(w.is_open("no-ballots", "Priorities"));
    CHECK(w.told()["objectives"].empty());

    w.votes_on_priorities();
    w.sits_at_tables();
    w.writes("3", {{{"what", "Evening courses"}}});
    w.acts(deed::close, "tables");
    CHECK_FALSE(w.is_open("no-ballots", "Priorities"));
    act annul;
    annul.what = deed::annul;
    annul.item = "priorities";
    annul.option = "school";
    annul.text = {{{"", "written twice"}}};
    REQUIRE_FALSE(w.does(annul).refused);
    CHECK_FALSE(w.is_open("no-objective", "Evening courses"));
    CHECK(w.told()["objectives"].back()["void"] == "written twice");
    CHECK(w.told()["objectives"].back()["projects"][0]["void"] == true);
}

TEST_CASE("a table that writes nothing in a second round keeps its projects of the first") {
    afternoon w;
    w.votes_on_priorities();
    w.sits_at_tables();
    w.writes("1", {{{"what", "Quotes"}}});
    w.writes("3", {{{"what", "Evening courses"}}});
    for (const deed step : {deed::close, deed::round, deed::open}) w.acts(step, "tables");
    w.writes("1", {{{"what", "A testing machine"}}});
    w.acts(deed::close, "tables");
    const json objectives = w.told()["objectives"];
    REQUIRE(objectives[0]["projects"].size() == 1);
    CHECK(objectives[0]["projects"][0]["what"] == "A testing machine");
    REQUIRE(objectives[1]["projects"].size() == 1);
    CHECK(objectives[1]["projects"][0]["what"] == "Evening courses");
}

TEST_CASE("the wall shows one project, or the plan, and then everybody may read it") {
    afternoon w;
    w.votes_on_priorities();
    w.sits_at_tables();
    w.writes("1", {{{"what", "Quotes"}}});
    act show;
    show.what = deed::show;
    show.item = "tables";
    show.option = "1-2";
    CHECK(w.does(show).refused->problem == "option must be a working group's project");
    show.option = "1-1";
    CHECK_FALSE(w.does(show).refused);
    CHECK(core::stage_view_of(w.visible_to(core::role::stage))["option"] == "1-1");
    act plan;
    plan.what = deed::show;
    plan.view = "plan";
    w.does(plan);
    CHECK(core::stage_view_of(w.visible_to(core::role::voter))["view"] == "plan");
    CHECK(json::parse(core::common_welcome(w.visible_to(core::role::stage), disclosure::counting_at_once(w.state)))
              .contains("plan"));
    w.acts(deed::close, "tables");
    CHECK(core::stage_view_of(w.visible_to(core::role::voter))["plan"] == true);
}
