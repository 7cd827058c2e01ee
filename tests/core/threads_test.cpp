// From what people wrote to the options of the next vote, and hands and tablets beside the phones.
#include "server/core/decide.hpp"
#include "server/core/frames.hpp"
#include "server/core/views.hpp"
#include "tests/catch.hpp"
#include "tests/core/running.hpp"

#include <nlohmann/json.hpp>

using namespace sawt;
using namespace sawt::core;
using nlohmann::json;

namespace {

constexpr const char* day = R"({"items":[
  {"as":"cards","id":"ideas","kind":"vote","method":"words","params":{"max_words":3},"title":"ما الذي ينقص قطاعنا؟"},
  {"carries":"ideas","id":"priorities","kind":"vote","method":"dots","params":{"dots":5,"seats":5},"title":"أولويات"},
  {"id":"start","kind":"vote","method":"plurality","options":[{"id":"lab","text":"المختبر"},{"id":"school","text":"التدريب"}],"title":"بماذا نبدأ؟"}],
  "languages":["ar"],"sawt":1,"title":"يوم"})";

struct room : tests::running {
    room() : running(day) {}

    applied casts(
        const std::string& item, const std::string& voter, const json& ballot, const std::string& channel = "phone") {
        return does(ballot_cast{"id-" + std::to_string(state.last()), item, state.find(item)->now().number, voter, "",
            channel, ballot.dump()});
    }
    applied stacks(deed what, std::vector<std::string> texts) {
        act done;
        done.what = what;
        done.item = "ideas";
        done.texts = std::move(texts);
        return does(done);
    }
    applied raises(const std::string& option, std::uint32_t count) {
        act done;
        done.what = deed::hands;
        done.item = "start";
        done.option = option;
        done.count = count;
        return does(done);
    }
    applied replaces(const std::string& id, const json& what) {
        act done;
        done.what = deed::replace;
        done.item = id;
        done.body = what.dump();
        return does(done);
    }
    void has_ideas() {
        acts(deed::open, "ideas");
        casts("ideas", "v1", {{"words", {"مختبر فحص الجلود", "تدريب الشباب"}}});
        casts("ideas", "v2", {{"words", {"انشاء مختبر للفحص"}}});
        casts("ideas", "v3", {{"words", {"تَدريب الشباب!"}}});
        acts(deed::close, "ideas");
    }
    json item(const char* id, role who) const { return item_view(visible_to(who).find(id).value()); }
    json round(const char* id, role who) const { return item(id, who)["rounds"][0]; }
    json tally(const char* id, role who) const { return json::parse(tally_for(who, id)); }
};

json priorities_from(const json& source) {
    return {{"id", "priorities"}, {"kind", "vote"}, {"title", "أولويات"}, {"method", "dots"}, {"params", {{"dots", 5}}},
        {"carries", "ideas"}, {"options", {{{"id", "1"}, {"text", "مختبر فحص"}, {"from", {source}}}}}};
}

std::string problem_of(const applied& did) {
    REQUIRE(did.refused);
    return did.refused->problem;
}

}  // namespace

TEST_CASE("a vote that waits for its options is there, does not open, and says why") {
    room w;
    CHECK(w.item("priorities", role::facilitator)["carries"] == "ideas");
    CHECK_FALSE(w.tally("priorities", role::facilitator).contains("result"));
    CHECK(problem_of(w.acts(deed::open, "priorities")).starts_with("the vote has no options yet"));
    CHECK_FALSE(common_welcome(w.visible_to(role::facilitator), disclosure::counting_at_once(w.state)).empty());
}

TEST_CASE("every method can wait for its options") {
    for (const std::string_view method : counting_methods()) {
        if (traits_of(method)->ballot == ballot_form::texts || method == "number") continue;
        INFO(method);
        json plan = json::parse(day);
        json params = json::object();
        if (takes_parameter(method, "seats")) params["seats"] = 5;
        if (takes_parameter(method, "budget")) params["budget"] = 1000;
        if (takes_parameter(method, "total")) params["total"] = 100;
        if (takes_parameter(method, "dots")) params["dots"] = 5;
        if (takes_parameter(method, "credits")) params["credits"] = 16;
        if (takes_parameter(method, "grades")) params["grades"] = {"no", "yes"};
        if (takes_parameter(method, "axes"))
            params["axes"] = {{{"id", "x"}, {"min", 1}, {"max", 5}}, {{"id", "y"}, {"min", 1}, {"max", 5}}};
        else if (takes_parameter(method, "max") && traits_of(method)->ballot == ballot_form::scores)
            params["min"] = 0, params["max"] = 5;
        plan["items"][1]["method"] = method;
        plan["items"][1]["params"] = params;
        const auto read = read_agenda(plan);
        if (const auto* problem = std::get_if<agenda_problem>(&read)) FAIL(problem->path << " " << problem->problem);
        const tests::running w(plan.dump());
        CHECK(w.state.items().size() == 3);
        CHECK_FALSE(common_welcome(w.visible_to(role::facilitator), disclosure::counting_at_once(w.state)).empty());
    }
}

TEST_CASE("ideas that mean the same are put together; the result stays as it was counted") {
    room w;
    w.acts(deed::open, "ideas");
    CHECK(problem_of(w.stacks(deed::merge, {"a", "b"})).starts_with("round must be closed"));
    w.casts("ideas", "v1", {{"words", {"مختبر فحص الجلود", "تدريب الشباب"}}});
    w.casts("ideas", "v2", {{"words", {"انشاء مختبر للفحص"}}});
    w.acts(deed::close, "ideas");
    const json before = w.tally("ideas", role::facilitator)["result"];
    const std::string check = w.state.find("ideas")->now().check;
    CHECK(problem_of(w.stacks(deed::merge, {"مختبر فحص الجلود", "لم يقله أحد"})).starts_with("options must be texts"));
    CHECK(problem_of(w.stacks(deed::merge, {"تدريب الشباب", " تدريب  الشباب"})).starts_with("merge needs"));

    // Written with other letters' forms than at first: it is the same text.
    CHECK_FALSE(w.stacks(deed::merge, {"إنشاء مختبر للفحص", "مختبر فحص الجلود"}).refused);
    const json stacks = w.round("ideas", role::facilitator)["stacks"];
    REQUIRE(stacks.size() == 1);
    for (const json& term : stacks[0]) CHECK(before["scores"].contains(term.get<std::string>()));
    json after = w.tally("ideas", role::facilitator)["result"];
    CHECK(after["merged"] == stacks);
    after.erase("merged");
    CHECK(after == before);
    CHECK(w.state.find("ideas")->now().check == check);

    CHECK_FALSE(w.round("ideas", role::stage).contains("stacks"));
    w.acts(deed::reveal, "ideas");
    CHECK(w.round("ideas", role::stage)["stacks"] == stacks);
    CHECK_FALSE(w.round("ideas", role::voter).contains("stacks"));
    w.stacks(deed::part, {"مختبر فحص الجلود"});
    CHECK_FALSE(w.round("ideas", role::stage).contains("stacks"));
}

TEST_CASE("a thread leads to what somebody said, or is refused with its place") {
    room w;
    const json source{{"item", "ideas"}, {"round", 1}, {"options", {"مختبر فحص الجلود", "انشاء مختبر للفحص"}}};
    const std::string at = "what.options[0].from[0]";
    CHECK(problem_of(w.replaces("priorities", priorities_from(source)))
              .starts_with(at + " refers to a round that is open"));
    w.has_ideas();
    CHECK(problem_of(w.replaces(
              "priorities", priorities_from({{"item", "ideas"}, {"options", {"مختبر فحص الجلود", "لم يقله أحد"}}}))) ==
        at + ".options[1] is not in that result");
    CHECK(problem_of(w.replaces("priorities", priorities_from({{"item", "gone"}, {"options", {"x"}}})))
              .starts_with(at + " is not a round"));
    CHECK(problem_of(w.replaces("priorities", priorities_from({{"item", "ideas"}, {"round", 2}, {"options", {"x"}}})))
              .starts_with(at + " is not a round"));
    CHECK_FALSE(w.replaces("priorities", priorities_from(source)).refused);
    CHECK_FALSE(w.acts(deed::open, "priorities").refused);

    // The hall hears of it with the ideas themselves, and all pages are told anew then.
    CHECK(w.item("priorities", role::facilitator)["options"][0]["from"] == json::array({source}));
    CHECK_FALSE(w.item("priorities", role::voter)["options"][0].contains("from"));
    CHECK(w.acts(deed::reveal, "ideas").items == std::vector<std::string>{"ideas", "priorities"});
    CHECK(w.item("priorities", role::voter)["options"][0]["from"] == json::array({source}));

    act cover;
    cover.what = deed::cover;
    cover.item = "ideas";
    cover.word = "انشاء مختبر للفحص";
    cover.text = local_text{{{"", "عيّنة"}}};
    w.does(cover);
    CHECK(w.item("priorities", role::voter)["options"][0]["from"][0]["options"] == json::array({"مختبر فحص الجلود"}));
}

TEST_CASE("what an option grew from has a bound") {
    json texts = json::array();
    for (int i = 0; i < 150; ++i) texts.push_back("idea " + std::to_string(i));
    json what = priorities_from({{"item", "ideas"}, {"options", texts}});
    CHECK(std::holds_alternative<item>(read_item(what, {})));
    what["options"].push_back({{"id", "2"}, {"text", "b"}, {"from", {{{"item", "ideas"}, {"options", texts}}}}});
    CHECK(std::get<agenda_problem>(read_item(what, {})).path == "options[1].from");
}

TEST_CASE("an agenda file names no votes that were not held, and none that it does not have") {
    json plan = json::parse(day);
    plan["items"][1]["carries"] = "nothing";
    CHECK(std::get<agenda_problem>(read_agenda(plan)).path == "items[1].carries");
    plan = json::parse(day);
    plan["items"][2]["options"][0]["from"] = {{{"item", "ideas"}, {"options", {"x"}}}};
    CHECK(std::get<agenda_problem>(read_agenda(plan)).path == "items[2].options[0].from");
    plan = json::parse(day);
    plan["items"][2]["as"] = "cards";
    CHECK(std::get<agenda_problem>(read_agenda(plan)).path == "items[2].as");
}

TEST_CASE("raised hands are ballots without voters: the last number counts, until the close") {
    room w;
    CHECK(w.raises("lab", 3).refused->why == reason::not_open);
    w.acts(deed::open, "start");
    w.casts("start", "v1", {{"choice", "lab"}});
    w.casts("start", "v2", {{"choice", "school"}});
    w.casts("start", "v3", {{"choice", "school"}}, "tablet");
    CHECK_FALSE(w.round("start", role::facilitator).contains("hands"));
    w.raises("lab", 41);
    w.raises("school", 2);
    CHECK(w.raises("lab", 14).counted_item == "start");
    const json tally = w.tally("start", role::facilitator);
    CHECK(tally["result"]["scores"] == json{{"lab", 15}, {"school", 4}});
    CHECK(tally["ballots"] == 19);
    CHECK(tally["attendance"]["voted"] == 19);
    CHECK(tally["channels"] == json{{"phone", 2}, {"hands", 16}, {"tablet", 1}});
    CHECK(w.round("start", role::facilitator)["hands"] == json{{"lab", 14}, {"school", 2}});
    CHECK_FALSE(w.round("start", role::stage).contains("hands"));
    w.raises("school", 0);
    CHECK(w.tally("start", role::stage)["channels"]["hands"] == 14);
    CHECK(problem_of(w.raises("nothing", 1)) == "the item has no such option");

    w.acts(deed::close, "start");
    CHECK(w.raises("lab", 15).refused->why == reason::closed);
    CHECK(w.tally("start", role::facilitator)["attendance"]["voted"] == 17);
}

TEST_CASE("hands are counted where everybody chooses one option, and nowhere else") {
    room w;
    act done;
    done.what = deed::hands;
    done.item = "ideas";
    done.option = "lab";
    done.count = 1;
    w.acts(deed::open, "ideas");
    CHECK(problem_of(w.does(done)).starts_with("a show of hands needs"));
}

TEST_CASE("options that are carried on get numbers that nobody has") {
    room w;
    w.has_ideas();
    act asked;
    asked.what = deed::replace;
    asked.item = "priorities";
    asked.body =
        R"({"kind":"vote","method":"dots","options":[{"id":"2","text":"a"},{"text":"b"},{"text":"c"}],"params":{"dots":5},"title":"t"})";
    const auto decided = decide(w.state, {role::facilitator, "", ""}, {asked}, 0, {});
    const json options = json::parse(std::get<act>(std::get<event>(decided)).body)["options"];
    CHECK(options[0]["id"] == "2");
    CHECK(options[1]["id"] == "3");
    CHECK(options[2]["id"] == "4");
}

TEST_CASE("who is handed the tablet is counted though the door is locked") {
    room w;
    w.acts(deed::lock);
    CHECK(w.does(participant_joined{"late", ""}).refused->why == reason::door_locked);
    CHECK(w.does(participant_joined{"here", "", "", true}).is_new);
}
