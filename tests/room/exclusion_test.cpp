#include "tests/room/commands.hpp"

namespace sawt::test::exclusion {

namespace {

std::string exclusion_agenda(const char* secrecy, bool with_cards) {
    json items = json::parse(R"([{"id":"v","kind":"vote","title":"Vote","method":"plurality",
      "options":[{"id":"a","text":"A"},{"id":"b","text":"B"}]}])");
    items[0]["secrecy"] = secrecy;
    json settings{{"group_limit", 3}};
    if (with_cards) settings["admission"] = "cards";
    return agenda_with(items.dump().c_str(), {{"settings", settings}});
}

// Eight people join one after the other.
struct assembly : bench {
    explicit assembly(const char* secrecy, bool with_cards = false) : bench(exclusion_agenda(secrecy, with_cards)) {
        if (with_cards) must_run(*this, desk, {{"do", "cards"}, {"count", 8}});
        for (int number = 1; number <= 8; ++number) {
            json hello{{"name", "Sample " + std::to_string(number)}};
            if (with_cards) hello["card"] = who_is_who.card_code(number, 1);
            phones.push_back(phone(*this, number, hello));
            joined.push_back(hall.state().last());
        }
    }

    void step(const char* name) { must_run(*this, desk, {{"do", name}, {"item", "v"}}); }
    void open_and_vote(int round = 1) {
        step("open");
        for (const member_id who : phones)
            REQUIRE(vote(*this, who, "v", {{"choice", "a"}}, round)["type"] == "receipt");
    }

    // "receipt", or the cause of the refusal.
    std::string exclude_last(std::size_t people) {
        const json answer = command(*this, desk, {{"do", "exclude"}, {"item", "v"}, {"since", joined.at(8 - people)}});
        return answer.value("cause", answer["type"].get<std::string>());
    }
    json cut_offs() {
        says(desk, R"({"type":"arrivals","item":"v","round":1})");
        return last(desk, "arrivals")["moments"];
    }

    member_id desk = facilitator();
    std::vector<member_id> phones;
    std::vector<entry_number> joined;
};

}  // namespace

TEST_CASE("nobody can be excluded from an anonymous vote") {
    const bool with_cards = GENERATE(false, true);
    assembly room("pseudonymous", with_cards);
    room.open_and_vote();
    CHECK(room.cut_offs().empty());
    CHECK(room.exclude_last(4) == "exclude-anonymous");
    must_run(room, room.desk, {{"do", "lock"}, {"since", room.joined.at(4)}});
    room.step("close");
    CHECK(room.cut_offs().empty() == with_cards);
    CHECK(room.exclude_last(4) == "exclude-anonymous");
    CHECK(room.hall.state().find("v")->now().box->cast().ballots == 8);
}

TEST_CASE("a named vote allows any cut-off") {
    assembly room("named", GENERATE(false, true));
    room.open_and_vote();
    room.step("close");
    CHECK(room.exclude_last(1) == "receipt");
    CHECK(room.exclude_last(2) == "receipt");
}

TEST_CASE("an exclusion that an earlier release allowed still counts, and can be undone but not repeated") {
    std::vector<std::string> lines = assembly("pseudonymous").lines();
    const auto add = [&](const event& what) { lines.push_back(to_line({lines.size() + 1, 1795507200, what})); };
    act step;
    step.item = "v";
    step.what = deed::open;
    add(step);
    for (const char* voter : {"early", "late"})
        add(ballot_cast{"ballot-1", "v", 1, voter, "", "phone", R"({"choice":"a"})"});
    step.what = deed::close;
    add(step);
    step.what = deed::exclude;
    step.since = 9;
    step.without = {"late"};
    add(step);
    bench replayed(lines, {});
    const vote_round& round = replayed.hall.state().find("v")->now();
    CHECK(round.box->cast().ballots == 1);
    const member_id desk = replayed.facilitator();
    must_run(replayed, desk, {{"do", "exclude"}, {"item", "v"}});
    CHECK(round.box->cast().ballots == 2);
    CHECK(command(replayed, desk, {{"do", "exclude"}, {"item", "v"}, {"since", 9}})["cause"] == "exclude-anonymous");
}

}  // namespace sawt::test::exclusion
