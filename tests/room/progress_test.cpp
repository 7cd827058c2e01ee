// Replays the `status` and `news` that `project` entries have in stored logs.
#include "tests/room/commands.hpp"

#include <sawt/audit.hpp>
#include <sawt/plan.hpp>

namespace sawt::test::progress {

namespace {

struct follow_up : bench {
    follow_up()
        : bench(agenda_with(
              R"([{"id":"t","kind":"vote","title":"T","method":"sheets","options":[{"id":"1","text":"Quality"}]}])")) {
        must_run(*this, desk, {{"do", "open"}, {"item", "t"}});
        const json ballot =
            json::parse(R"({"table":"1","after":0,"sheets":[{"what":"Lab","by":"2027-03"},{"what":"Fair"}]})");
        REQUIRE(vote(*this, phone(*this, 1), "t", ballot)["type"] == "receipt");
    }

    void close() { must_run(*this, desk, {{"do", "close"}, {"item", "t"}}); }
    std::string update(const char* set, const char* project = "1-1") {
        const auto& edits = hall.state().find("t")->now().edits;
        return update_after(edits.contains(project) ? edits.at(project).entry : 0, set, project);
    }
    // Returns the reason for which replay refuses the entry, or "".
    std::string update_after(entry_number base, const char* set, const char* project) {
        act entry;
        entry.what = deed::project;
        entry.id = "update-" + std::to_string(hall.state().last());
        entry.item = "t";
        entry.round = 1;
        entry.option = project;
        entry.base = base;
        entry.set = json::parse(set).dump();
        const auto logged = log::keyed(entry);
        hall.follow(log->append(std::vector{log::proposal{"482913", whole_minute(now / 1000), logged}}).value(), now);
        const auto why = hall.state().answered(logged->once()).value().refused;
        return why ? std::string(to_text(why->why)) : "";
    }
    plan_project lab() const { return plan_of(hall.state()).objectives.at(0).projects.at(0); }

    member_id desk = facilitator();
};

}  // namespace

TEST_CASE("a year later, updates make a timeline, and the day's check code still proves the votes") {
    follow_up room;
    room.close();
    CHECK_FALSE(plan_of(room.hall.state()).is_tracked);
    room.now += std::int64_t{365} * 86400 * 1000;
    room.update(R"({"status":"in-progress","news":"بدأ العمل"})");
    room.update(R"({"news":{"en":"Work began"}})");
    room.update(R"({"news":"A mistake"})");
    room.update(R"({"news":null,"status":"done"})");
    const json plan = to_json(plan_of(room.hall.state()), false);
    const json& lab = plan["objectives"][0]["projects"][0];
    CHECK(plan["tracked"] == true);
    CHECK(lab["status"] == "done");
    CHECK(lab["timeline"].size() == 2);
    CHECK(lab["timeline"][0] ==
        json{{"at", room.now}, {"status", "in-progress"}, {"news", "بدأ العمل"},
            {"translations", {{"en", "Work began"}}}});
    CHECK(plan.dump().find("A mistake") == std::string::npos);
    CHECK(room.last(room.desk, "projects")["projects"]["1-1"]["timeline"] == lab["timeline"]);

    audit check({{}, {}, {room.hall.state().find("t")->now().check}});
    for (const std::string& line : room.lines()) check.add(line);
    CHECK(check.finish().is == audit_report::verdict::sound);
    CHECK(check.finish().unproven_updates == 4);
}

TEST_CASE("a project is overdue after its month, unless it is done or dropped") {
    follow_up room;
    room.close();
    CHECK_FALSE(is_overdue(room.lab(), "2027-03-31"));
    CHECK(is_overdue(room.lab(), "2027-04-01"));
    room.update(R"({"by":"2027-04-10"})");
    CHECK_FALSE(is_overdue(room.lab(), "2027-04-10"));
    CHECK(is_overdue(room.lab(), "2027-04-11"));
    room.update(R"({"status":"dropped"})");
    CHECK_FALSE(is_overdue(room.lab(), "2030-01-01"));
}

TEST_CASE("bad or stale updates are refused, and group work with progress cannot be opened again") {
    follow_up room;
    CHECK(room.update(R"({"status":"done"})") == "bad-act");
    room.close();
    for (const char* set : {R"({"status":"late"})", R"({"status":null})", R"({"news":" "})", R"({"news":3})",
             R"({"news":null})", R"({"news":{"en":"Nothing to translate"}})"})
        CHECK(room.update(set) == "bad-act");
    CHECK(room.update(json{{"news", std::string(721, 'x')}}.dump().c_str()) == "bad-act");
    CHECK(room.update(R"({"status":"done"})", "1-3") == "bad-act");
    room.update(R"({"hidden":true})", "1-2");
    CHECK(room.update(R"({"status":"done"})", "1-2") == "bad-act");
    CHECK_FALSE(plan_of(room.hall.state()).is_tracked);

    CHECK(room.update(R"({"news":"First"})").empty());
    CHECK(room.update(R"({"news":{"fr":"Pas une langue de l'atelier"}})") == "bad-act");
    CHECK(room.update_after(0, R"({"status":"done"})", "1-1") == "overtaken");
    for (const char* name : {"open", "round"})
        CHECK(command(room, room.desk, {{"do", name}, {"item", "t"}})["detail"] == "progress-recorded");
}

}  // namespace sawt::test::progress
