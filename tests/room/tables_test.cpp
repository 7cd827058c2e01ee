// Tables write for three quarters of an hour. Whoever only sits there has a phone too, and often a small data plan.
#include "tests/room/bench.hpp"

using namespace sawt;
using namespace sawt::test;

namespace {

constexpr const char* tables_plan = R"({"items":[
  {"id":"tables","kind":"vote","method":"sheets","options":[{"id":"1","text":"أ"},{"id":"2","text":"ب"},{"id":"3","text":"ج"},{"id":"4","text":"د"},{"id":"5","text":"ه"},{"id":"6","text":"و"}],"title":"الطاولات"}],
  "languages":["ar","en"],"sawt":1,"title":"ورشة"})";

// What a phone's socket gets: each message with the two or four bytes that a WebSocket puts before it.
struct hall_of_tables : bench {
    std::size_t phone_bytes = 0;

    hall_of_tables() : bench(tables_plan) {}

    void broadcast(core::role to, const std::string& subject, room::frame text) override {
        if (to == core::role::voter) phone_bytes += text->size() + (text->size() < 126 ? 2 : 4);
        bench::broadcast(to, subject, std::move(text));
    }
};

}  // namespace

TEST_CASE("a phone at a table is sent its own sheet, and little else, while six tables write") {
    hall_of_tables b;
    const member_id desk = b.facilitator(), wall = b.joins(R"({"type":"hello","role":"stage","key":"stage-key"})");
    const member_id sits = b.joins(R"({"type":"hello","role":"voter","table":"3"})");
    std::vector<member_id> hall;
    for (int i = 0; i < 59; ++i) hall.push_back(b.joins(R"({"type":"hello","role":"voter"})"));
    b.flush();
    b.acts(desk, "open-tables", R"("do":"open","item":"tables")");
    b.flush();
    b.pass(2000);
    b.forget();
    b.phone_bytes = 0;

    // Some table hands in every second, for 45 minutes.
    std::array<std::uint64_t, 6> newest{};
    int own_sheets = 0;
    for (std::size_t turn = 0; turn < std::size_t{45} * 60; ++turn) {
        const std::size_t table = turn % newest.size();
        const json ballot{{"table", std::to_string(table + 1)}, {"after", newest[table]},
            {"sheets", {{{"what", "what nobody else needs " + std::to_string(turn)}}}}};
        const json cast{{"type", "cast"}, {"id", "sheet-of-turn-" + std::to_string(turn)}, {"item", "tables"},
            {"round", 1}, {"ballot", ballot}};
        b.says(hall[table], cast.dump());
        b.flush();
        newest[table] = b.last(hall[table], "receipt")["entry"];
        b.pass(1000);
        if (turn % 20 > 0) continue;
        CHECK(b.last(wall, "tally")["result"]["sheets"].size() == std::min(turn + 1, newest.size()));
        for (const json& one : b.clients[sits].got) {
            const bool is_own_sheet = one["type"] == "sheet" && one["mine"]["ballot"]["table"] == "3";
            own_sheets += is_own_sheet;
            CHECK((is_own_sheet || one["type"] == "room" || one["type"] == "beat"));
        }
        b.forget();
    }
    CHECK(own_sheets > 400);
    CHECK(b.phone_bytes > 0);
    CHECK(b.phone_bytes < 250'000);
}
