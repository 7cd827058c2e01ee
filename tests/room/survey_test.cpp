#include "tests/room/commands.hpp"

namespace sawt::test::surveys {

namespace {

json question(int number) {
    return {{"id", "q" + std::to_string(number)}, {"kind", "vote"}, {"title", "Q"}, {"method", "plurality"},
        {"options", json::parse(R"([{"id":"a","text":"A"},{"id":"b","text":"B"}])")}};
}

std::string survey_agenda(const json& items) {
    return agenda_with(items.dump().c_str(), json::parse(R"({"settings":{"self_paced":true,"group_limit":3},
      "groups":[{"id":"g","name":"G"},{"id":"h","name":"H"},{"id":"small","name":"S"},{"id":"tiny","name":"T"}]})"));
}

struct survey : bench {
    survey()
        : bench(survey_agenda(
              json::array({{{"id", "intro"}, {"kind", "slide"}, {"title", "Intro"}}, question(1), question(2)}))) {
        for (const char* item : {"q1", "q2"}) must_run(*this, desk, {{"do", "open"}, {"item", item}});
    }

    member_id desk = facilitator();
};

}  // namespace

TEST_CASE("a survey's welcome has its slides, all its questions and the voter's answers, also after a restart") {
    survey room;
    vote(room, phone(room, 1, {{"group", "g"}}), "q1", {{"choice", "b"}});
    bench again(room.lines(), room.kept_keys);
    const json welcome = again.last(phone(again, 1), "welcome");
    CHECK(welcome["workshop"]["self_paced"] == true);
    CHECK(welcome["workshop"]["items"].size() == 3);
    CHECK(welcome["mine"]["q1"]["ballot"]["choice"] == "b");
    CHECK_FALSE(welcome["mine"].contains("q2"));
}

TEST_CASE("a deadline that passes while the server is down closes every question at the start") {
    survey room;
    CHECK(command(room, room.desk, {{"do", "countdown"}, {"item", "q1"}, {"seconds", 61 * 86400}})["reason"] ==
        "bad-act");
    for (const char* item : {"q1", "q2"})
        must_run(room, room.desk, {{"do", "countdown"}, {"item", item}, {"seconds", 60 * 86400}, {"then", "close"}});
    bench again(room.lines(), room.kept_keys);
    CHECK_FALSE(again.hall.idle());
    again.now += std::int64_t{61} * 86400 * 1000;
    again.pass(100);
    again.flush();
    for (const char* item : {"q1", "q2"}) CHECK(again.hall.state().find(item)->now().status == item_status::closed);
}

TEST_CASE("a survey hides results until it ends, counts everyone who joined, and merges small groups") {
    survey room;
    int number = 0;
    for (const char* group : {"g", "g", "g", "h", "h", "h", "small", "small", "tiny"}) {
        const member_id who = phone(room, ++number, {{"group", group}});
        vote(room, who, "q1", {{"choice", "a"}});
        if (number > 1) room.hall.leave(who);
    }
    must_run(room, room.desk, {{"do", "close"}, {"item", "q1"}});
    CHECK(command(room, room.desk, {{"do", "reveal"}, {"item", "q1"}})["detail"] == "survey-running");
    must_run(room, room.desk, {{"do", "close"}, {"item", "q2"}});
    must_run(room, room.desk, {{"do", "reveal"}, {"item", "q1"}});
    const json items = json::parse(room.hall.results(true))["items"];
    CHECK(items[1]["rounds"][0]["voters"] == 9);
    std::set<std::string> groups;
    for (const json& group : items[0]["rounds"][0]["groups"]) groups.insert(group["id"].get<std::string>());
    CHECK(groups == std::set<std::string>{"g", "h", "others"});
}

TEST_CASE("a survey refuses group work, carried options, live results and too much, in a file or a command") {
    const auto path = [](const json& items) {
        const auto read = read_agenda(json::parse(survey_agenda(items)));
        return std::holds_alternative<agenda_problem>(read) ? std::get<agenda_problem>(read).path : std::string{};
    };
    survey room;
    for (const auto& [member, value] : {std::pair{"method", "sheets"}, {"carries", "q1"}, {"results", "live"}}) {
        json bad = question(3);
        bad[member] = value;
        CHECK(path(json::array({question(1), bad})) == std::string("items[1].") + member);
        CHECK(command(room, room.desk, {{"do", "add"}, {"what", bad}})["reason"] == "bad-agenda");
    }
    json many = json::array();
    for (int i = 0; i < 30; ++i) many.push_back(question(i));
    CHECK(path(many).empty());
    json wordy = many;
    for (json& one : wordy) one["note"] = std::string(2200, 'x');
    CHECK(path(wordy) == "items");
    many.push_back(question(30));
    CHECK(path(many) == "items");
    CHECK(command(room, room.desk, {{"do", "agenda"}, {"what", {{"settings", {{"self_paced", false}}}}}})["detail"] ==
        "survey-fixed");
}

}  // namespace sawt::test::surveys
