// A workshop of an older log version declares the newest one with its first new entry.
#include "tests/room/commands.hpp"

#include <sawt/log_format.hpp>

namespace sawt::test::log_version {

namespace {

std::vector<std::string> older_log() {
    const std::string agenda = agenda_with(R"([{"id":"s","kind":"slide","title":"S"}])");
    return {to_line({1, 1795507200, workshop_made{"482913", agenda, 9}})};
}

json entry_types(const bench& room) {
    json types = json::array();
    for (const std::string& line : room.lines()) types.push_back(json::parse(line)["type"]);
    return types;
}

}  // namespace

TEST_CASE("opening an older workshop, or a refused command, declares no log version") {
    bench room(older_log(), {});
    CHECK(command(room, room.facilitator(), {{"do", "open"}, {"item", "none"}})["type"] == "refused");
    room.pass(5000);
    CHECK(room.lines() == older_log());
}

TEST_CASE("the newest log version is declared once, before the first new entry of any kind") {
    bench room(older_log(), {});
    phone(room, 1);
    must_run(room, room.facilitator(), {{"do", "lock"}});
    CHECK(entry_types(room) == json::array({"workshop", "format", "join", "lock"}));
    CHECK(room.hall.state().log_format() == log_format_max);
}

TEST_CASE("a declaration that could not be saved is proposed again, and no client can send one") {
    bench room(older_log(), {});
    const member_id console = room.facilitator();
    room.acts(console, "lost-lock", R"("do":"lock")");
    room.fail();
    room.pass(5000);
    CHECK(command(room, console, {{"do", "format"}})["reason"] == "not-allowed");
    must_run(room, console, {{"do", "lock"}});
    CHECK(entry_types(room) == json::array({"workshop", "format", "lock"}));
}

}  // namespace sawt::test::log_version
