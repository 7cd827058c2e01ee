#include "server/core/question_frames.hpp"
#include "tests/room/commands.hpp"

#include <sawt/audit.hpp>

namespace sawt::test::audience_questions {

namespace {

const char* const items = R"([{"id":"talk","kind":"slide","title":"Talk"},
  {"id":"qa","kind":"slide","title":"Questions","questions":2},
  {"id":"v","kind":"vote","title":"Vote","method":"plurality","options":[{"id":"a","text":"A"}]}])";

struct talk : bench {
    explicit talk(const char* mode = "moderated") : bench(agenda_with(items)) {
        if (mode != nullptr) must_run(*this, desk, {{"do", "questions"}, {"mode", mode}});
    }

    member_id follower(int number) { return phone(*this, number, {{"questions", true}}); }
    json ask(member_id who, const std::string& text) { return send(*this, who, {{"type", "ask"}, {"text", text}}); }
    json upvote(member_id who, const json& id, bool on = true) {
        return send(*this, who, {{"type", "upvote"}, {"question", id}, {"on", on}});
    }
    void moderate(const json& id, const char* state) {
        must_run(*this, desk, {{"do", "moderate"}, {"question", id}, {"state", state}});
    }

    member_id desk = facilitator();
    member_id stage = projector(*this);
};

}  // namespace

TEST_CASE("questions are refused until they are enabled, and again once they are closed") {
    talk room(nullptr);
    const member_id who = room.follower(1);
    CHECK(room.ask(who, "Why?")["reason"] == "questions-closed");
    must_run(room, room.desk, {{"do", "questions"}, {"mode", "open"}});
    CHECK(room.last(who, "change")["stage"]["questions"] == "open");
    const json id = room.ask(who, "Why?")["entry"];
    must_run(room, room.desk, {{"do", "questions"}, {"mode", "closed"}});
    CHECK(room.ask(who, "And why?")["reason"] == "questions-closed");
    CHECK(room.upvote(who, id)["reason"] == "questions-closed");
    CHECK(command(room, room.desk, {{"do", "questions"}, {"mode", "off"}})["reason"] == "bad-act");
}

TEST_CASE("a pending question reaches only the console and its author") {
    talk room;
    const member_id author = room.follower(1), other = room.follower(2);
    const json id = room.ask(author, "unreviewed words")["entry"];
    room.pass(5000);
    CHECK(room.upvote(other, id)["reason"] == "unknown-question");
    CHECK(command(room, room.desk, {{"do", "show"}, {"view", "questions"}, {"question", id}})["reason"] ==
        "unknown-question");
    for (const member_id who : {other, room.stage, room.follower(3), projector(room)})
        CHECK_FALSE(has_heard(room, who, "unreviewed"));
    CHECK(room.hall.results(false).find("unreviewed") == std::string::npos);
    CHECK(room.last(room.desk, "questions")["pending"] == 1);
    CHECK(json::parse(core::questions_page(
              room.hall.visible_to(disclosure::audience::organiser), 0))["list"][0]["text"] == "unreviewed words");
    CHECK(room.last(room.follower(1), "welcome")["asked"][0]["state"] == "pending");

    room.moderate(id, "approved");
    CHECK(room.last(author, "asked")["asked"][0]["state"] == "approved");
    CHECK(room.got(other, "asked").empty());
    room.pass(2000);
    CHECK(room.last(other, "questions")["list"][0]["text"] == "unreviewed words");
}

TEST_CASE("a question or an upvote that is sent again after a restart counts once") {
    talk room("open");
    const member_id who = room.follower(1);
    const json asked{{"type", "ask"}, {"id", "question-1"}, {"text", "When?"}};
    const json id = send(room, who, asked)["entry"];
    const json upvoted{{"type", "upvote"}, {"id", "upvote-01"}, {"question", id}, {"on", true}};
    const json receipt = send(room, who, upvoted);

    bench again(room.lines(), {});
    const member_id back = phone(again, 1, {{"questions", true}});
    CHECK(again.last(back, "welcome")["upvoted"] == json::array({id}));
    CHECK(send(again, back, asked)["entry"] == id);
    CHECK(send(again, back, upvoted) == receipt);
    CHECK(send(again, back, {{"type", "upvote"}, {"question", id}})["type"] == "receipt");
    REQUIRE(again.hall.state().questions().all().size() == 1);
    CHECK(again.hall.state().questions().all()[0].votes == 1);

    // Another phone cannot use up an id.
    CHECK(send(again, phone(again, 2), asked)["entry"] != id);
    send(again, back, {{"type", "upvote"}, {"question", id}, {"on", false}});
    CHECK(again.hall.state().questions().all()[0].votes == 0);
}

TEST_CASE("hiding the projected question clears the projector without waiting for a tick") {
    talk room("open");
    const json id = room.ask(room.follower(1), "Regrettable")["entry"];
    must_run(room, room.desk, {{"do", "show"}, {"view", "questions"}, {"question", id}});
    CHECK(room.last(room.stage, "change")["stage"]["question"] == id);
    CHECK(room.last(room.stage, "questions")["list"].size() == 1);
    room.moderate(id, "hidden");
    CHECK_FALSE(room.last(room.stage, "change")["stage"].contains("question"));
    CHECK(room.last(room.stage, "questions")["list"].empty());
}

TEST_CASE("with 1,000 long questions, snapshots are bounded, spaced out, and sent to open panels only") {
    talk room("open");
    std::string text;
    for (int i = 0; i < 280; ++i) text += i % 2 == 0 ? "😀" : "ع";
    json newest;
    for (int number = 1; number <= 50; ++number) {
        const member_id who = phone(room, number);
        for (int i = 0; i < 20; ++i) newest = room.ask(who, text)["entry"];
        CHECK(room.ask(who, text)["detail"] == (number < 50 ? "voter-limit" : "workshop-limit"));
        room.hall.leave(who);
    }
    const member_id open = room.follower(100), closed = phone(room, 101);
    const entry_number middle = room.hall.state().questions().all()[500].id;
    for (int i = 0; i < 41; ++i) {
        room.upvote(open, middle, i % 2 == 0);
        room.pass(200);
    }
    room.pass(2000);
    CHECK(room.got(closed, "questions").empty());
    CHECK_FALSE(room.last(closed, "welcome").contains("questions"));
    CHECK(room.got(open, "questions").size() <= 6);
    for (const member_id who : {open, room.stage, room.desk}) {
        const json frame = room.last(who, "questions");
        CHECK(frame.dump().size() <= 16'000);
        CHECK(frame["list"][0]["question"] == middle);
        CHECK(frame["list"].back()["question"] == newest);
        CHECK(frame["list"].size() + frame["more"].get<std::size_t>() == 1000);
    }
    const json page = json::parse(core::questions_page(room.hall.visible_to(disclosure::audience::organiser), middle));
    CHECK(page["list"].size() == 200);
    CHECK(page["more"] == 299);

    room.says(open, R"({"type":"hello","role":"voter"})");
    room.forget();
    room.upvote(open, newest);
    room.pass(4000);
    CHECK(room.got(open, "questions").empty());
}

TEST_CASE("bad questions are refused with their cause, and direction overrides are removed") {
    talk room;
    const member_id who = room.follower(1);
    CHECK(room.ask(who, " \n\u200b ")["detail"] == "blank-question");
    CHECK(room.ask(who, std::string(281, 'x'))["detail"] == "long-question");
    CHECK(send(room, who, {{"type", "ask"}, {"text", 5}})["reason"] == "bad-message");
    CHECK(room.ask(room.stage, "From the projector")["reason"] == "not-allowed");
    CHECK(command(room, room.desk, {{"do", "ask"}})["reason"] == "not-allowed");
    CHECK(command(room, who, {{"do", "questions"}, {"mode", "open"}})["reason"] == "not-allowed");

    const json first = send(room, who, json::parse(R"({"type":"ask","text":"a\u202eb\u2066c\n<b>d"})"))["entry"];
    CHECK(room.hall.state().questions().all()[0].text == "abc <b>d");
    room.ask(who, "two");
    room.ask(who, "three");
    CHECK(room.ask(who, "four")["detail"] == "pending-limit");
    room.moderate(first, "approved");
    CHECK(room.ask(who, "four")["type"] == "receipt");

    for (int i = 0; i < 300; ++i) {
        room.now += 1000;
        REQUIRE(room.upvote(who, first, i % 2 == 0)["type"] == "receipt");
    }
    CHECK(room.upvote(who, first)["detail"] == "upvote-limit");

    must_run(room, room.desk, {{"do", "lock"}});
    CHECK(room.ask(room.follower(2), "From outside")["reason"] == "door-locked");
}

TEST_CASE("asking, upvoting and voting use three pseudonyms, and questions leave a check code's proof whole") {
    talk room("open");
    const member_id who = room.follower(1);
    must_run(room, room.desk, {{"do", "open"}, {"item", "v"}});
    vote(room, who, "v", {{"choice", "a"}});
    must_run(room, room.desk, {{"do", "close"}, {"item", "v"}});
    const json id = room.ask(who, "Who?")["entry"];
    room.upvote(who, id);
    room.moderate(id, "answered");

    audit check({{}, {}, {room.hall.state().find("v")->now().check}});
    std::set<std::string> pseudonyms;
    for (const std::string& line : room.lines()) {
        check.add(line);
        for (const char* name : {"voter", "participant"})
            if (const json entry = json::parse(line); entry.contains(name)) pseudonyms.insert(entry[name].dump());
    }
    CHECK(pseudonyms.size() == 4);
    CHECK(check.finish().is == audit_report::verdict::sound);
}

TEST_CASE("a questions slide enables moderated questions, and counts those that were projected") {
    talk room(nullptr);
    must_run(room, room.desk, {{"do", "show"}, {"item", "qa"}});
    CHECK(room.last(room.stage, "change")["stage"]["questions"] == "moderated");
    const json id = room.ask(room.follower(1), "How?")["entry"];
    room.moderate(id, "approved");
    for (int i = 0; i < 2; ++i) must_run(room, room.stage, {{"do", "show"}, {"view", "questions"}, {"question", id}});
    CHECK(room.last(room.desk, "change")["stage"]["questions_taken"] == 1);
    must_run(room, room.desk, {{"do", "show"}, {"item", "talk"}});
    const json stage = room.last(room.desk, "change")["stage"];
    CHECK(stage["view"] == "item");
    CHECK_FALSE(stage.contains("question"));
    CHECK_FALSE(stage.contains("questions_taken"));
}

TEST_CASE("a command does not wait behind pending upvotes") {
    talk room("open");
    const member_id who = room.follower(1);
    const json id = room.ask(who, "How?")["entry"];
    room.says(who, json{{"type", "upvote"}, {"id", "upvote-01"}, {"question", id}}.dump());
    room.acts(room.desk, "show-vote", R"("do":"show","item":"v")");
    CHECK(room.proposed.size() == 2);
}

}  // namespace sawt::test::audience_questions
