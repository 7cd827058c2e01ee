// Replays the `plan` entries of stored logs. Which of them count must never change.
#include "tests/room/commands.hpp"

#include <sawt/plan.hpp>

namespace sawt::test::plan_replay {

namespace {

// Returns the reason for which replay refuses the entry, or "".
std::string replay(bench& room, const json& set, entry_number base = 0) {
    act entry;
    entry.what = deed::plan;
    entry.id = "plan-" + std::to_string(room.hall.state().last());
    entry.base = base;
    entry.set = set.dump();
    const auto logged = log::keyed(entry);
    const std::vector proposals{log::proposal{"482913", whole_minute(room.now / 1000), logged}};
    room.hall.follow(room.log->append(proposals).value(), room.now);
    const auto why = room.hall.state().answered(logged->once()).value().refused;
    return why ? std::string(to_text(why->why)) : "";
}

}  // namespace

TEST_CASE("a stored plan entry with one bad field sets nothing") {
    json too_many_rows;
    for (int row = 0; row < 11; ++row) too_many_rows["strategy:indicator/" + std::to_string(row) + "/name"] = "x";
    const std::vector<json> bad_sets{json{{"strategy:vision", std::string(401, 'x')}},
        json{{"strategy:vision", "two\nlines"}}, json{{"strategy:start", "2027-13"}},
        json{{"strategy:funding/1/amount", "5"}}, too_many_rows};
    bench room;
    for (json set : bad_sets) {
        set["strategy:governance"] = "A board";
        CHECK(replay(room, set) == "bad-act");
    }
    CHECK(room.hall.state().plan_content().empty());
}

TEST_CASE("a stored plan entry counts unless its sender had not seen the field's latest value") {
    bench room;
    CHECK(replay(room, {{"strategy:vision", "First"}}).empty());
    const entry_number first = room.hall.state().last();
    CHECK(replay(room, {{"strategy:vision", "Unaware"}}) == "overtaken");
    CHECK(replay(room, {{"strategy:vision", "Second"}}, first).empty());
    CHECK(plan_of(room.hall.state()).added.vision == "Second");
}

}  // namespace sawt::test::plan_replay
