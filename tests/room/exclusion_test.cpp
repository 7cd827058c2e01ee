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

    // "receipt", or the detail of the refusal.
    std::string exclude_last(std::size_t people) {
        const json answer = command(*this, desk, {{"do", "exclude"}, {"item", "v"}, {"since", joined.at(8 - people)}});
        if (answer.contains("detail")) CHECK(answer["text"].get<std::string>().find("anonymous") != std::string::npos);
        return answer.value("detail", answer["type"].get<std::string>());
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

TEST_CASE("an anonymous vote allows one cut-off, with group_limit ballots on each side") {
    assembly room("pseudonymous");
    room.open_and_vote();
    CHECK(room.cut_offs().empty());
    room.step("close");
    CHECK_FALSE(room.cut_offs().empty());
    CHECK(room.exclude_last(2) == "exclude-too-few");
    CHECK(room.exclude_last(6) == "exclude-too-few");
    CHECK(room.exclude_last(5) == "receipt");
    CHECK(room.exclude_last(4) == "exclude-again");
    room.step("exclude");
    CHECK(room.exclude_last(4) == "exclude-again");
    room.step("round");
    room.open_and_vote(2);
    room.step("close");
    CHECK(room.exclude_last(4) == "exclude-again");
    CHECK(room.exclude_last(5) == "receipt");
}

TEST_CASE("with voting cards, nobody can be excluded from an anonymous vote") {
    assembly room("pseudonymous", true);
    room.open_and_vote();
    room.step("close");
    CHECK(room.exclude_last(4) == "exclude-with-cards");
    CHECK(room.cut_offs().empty());
}

TEST_CASE("a named vote allows any cut-off") {
    assembly room("named", GENERATE(false, true));
    room.open_and_vote();
    room.step("close");
    CHECK(room.exclude_last(1) == "receipt");
    CHECK(room.exclude_last(2) == "receipt");
}

TEST_CASE("an exclusion that an earlier release allowed still replays") {
    assembly room("pseudonymous", true);
    room.open_and_vote();
    act single;
    single.what = deed::exclude;
    single.by = "facilitator";
    single.item = "v";
    single.since = room.joined.back();
    single.without = {json::parse(room.lines().back())["voter"].get<std::string>()};
    room.step("close");
    std::vector<std::string> lines = room.lines();
    lines.push_back(to_line({lines.size() + 1, room.now / 1000, single}));
    const bench replayed(lines, {});
    CHECK(replayed.hall.state().find("v")->now().ballots_told() == 7);
}

}  // namespace sawt::test::exclusion
