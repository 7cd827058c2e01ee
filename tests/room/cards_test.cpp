#include "tests/room/commands.hpp"

#include <sawt/audit.hpp>

namespace sawt::test::voting_cards {

namespace {

std::string card_agenda(const char* secrecy) {
    json items = json::parse(R"([{"id":"v","kind":"vote","title":"Vote","method":"plurality",
      "params":{"eligible":"cards","quorum":"1/2"},"options":[{"id":"a","text":"A"},{"id":"b","text":"B"}]}])");
    items[0]["secrecy"] = secrecy;
    return agenda_with(items.dump().c_str(),
        json::parse(R"({"settings":{"admission":"cards"},"groups":[{"id":"g","name":"G"},{"id":"h","name":"H"}]})"));
}

// Cards 1 to 3 are of the group g; card 4 has none.
struct meeting : bench {
    explicit meeting(const char* secrecy = "pseudonymous") : bench(card_agenda(secrecy)) {
        run({{"do", "cards"}, {"count", 3}, {"group", "g"}});
        run({{"do", "cards"}, {"count", 1}});
    }

    void run(const json& members) { must_run(*this, desk, members); }
    void step(const char* name) { run({{"do", name}, {"item", "v"}}); }
    std::string code(std::uint32_t card, std::uint32_t generation = 1) const {
        return who_is_who.card_code(card, generation);
    }
    member_id claim(int number, const std::string& digits) { return phone(*this, number, {{"card", digits}}); }
    member_id tablet(int turn, const std::string& digits) {
        return phone(*this, turn, {{"card", digits}, {"key", core::tablet_key(who_is_who.keys())}});
    }
    json you(member_id who) { return last(who, "welcome")["you"]; }
    json choose(member_id who, const char* option, int round = 1) {
        return vote(*this, who, "v", {{"choice", option}}, round);
    }
    json post(const std::string& token) {
        const member_id id{1, ++made};
        hall.visit(id, token,
            core::posted_cast{{"posted-" + std::to_string(made), "v", 1, R"({"choice":"a"})"}, "g", {}}, {}, now);
        flush();
        return clients[id].got.at(0);
    }
    json round(std::size_t index = 0) { return json::parse(hall.results(true))["items"][0]["rounds"][index]; }

    member_id desk = facilitator();
};

}  // namespace

TEST_CASE("a claim is answered once it is in the log, fixes the group, and passes a locked door") {
    meeting room;
    room.run({{"do", "lock"}});
    room.step("open");
    const member_id who = room.joins(
        json{{"type", "hello"}, {"role", "voter"}, {"card", room.code(2)}, {"group", "h"}, {"name", "A name"}}.dump());
    CHECK(room.got(who, "welcome").empty());
    CHECK(room.choose(who, "a")["reason"] == "card-needed");
    CHECK(room.you(who)["card"] == 2);
    CHECK(room.you(who)["group"] == "g");
    room.says(who, R"({"type":"hello","role":"voter","group":"h"})");
    CHECK(room.choose(who, "a")["type"] == "receipt");
    CHECK(json::parse(room.lines().back())["group"] == "g");
    CHECK_FALSE(json::parse(room.lines().back()).contains("card"));
    for (const std::string& line : room.lines()) {
        CHECK(line.find(room.code(2).substr(4)) == std::string::npos);
        CHECK(line.find("A name") == std::string::npos);
    }
}

TEST_CASE("the holder of a card without a group chooses one after claiming it") {
    meeting room;
    room.step("open");
    const member_id who = room.claim(1, room.code(4));
    CHECK(room.you(who)["card"] == 4);
    CHECK(room.choose(who, "a")["reason"] == "group-needed");
    room.says(who, R"({"type":"hello","role":"voter","group":"h"})");
    CHECK(room.choose(who, "a")["type"] == "receipt");
    CHECK(room.hall.state().voters_of("h") == 1);
}

TEST_CASE("sockets, HTTP and the tablet refuse a missing, revoked or foreign card") {
    meeting room;
    room.step("open");
    const member_id revoked = room.claim(1, room.code(1)), on_tablet = room.tablet(2, room.code(2));
    room.run({{"do", "revoke"}, {"card", 1}});
    room.run({{"do", "revoke"}, {"card", 2}});
    CHECK(room.you(revoked)["card_problem"] == "card-revoked");
    CHECK(room.choose(revoked, "a")["reason"] == "card-revoked");
    CHECK(room.choose(on_tablet, "a")["reason"] == "card-revoked");
    CHECK(room.post(room.who_is_who.token_of(phone_secret(1), false))["reason"] == "card-revoked");
    CHECK(room.post(room.who_is_who.tablet_token(room.code(2)))["reason"] == "card-revoked");
    CHECK(room.you(room.claim(3, room.code(1)))["card_problem"] == "card-revoked");

    const std::string foreign = core::identity({"f", "s", "o", "another secret", ""}).card_code(3, 1);
    int number = 10;
    for (const std::string& digits : {std::string{}, foreign, room.code(5), room.code(3, 2), std::string("0003")}) {
        const member_id who = room.claim(++number, digits), turn = room.tablet(++number, digits);
        room.pass(1000);
        for (const member_id id : {who, turn}) {
            CHECK(room.you(id)["needs_card"] == true);
            CHECK(room.you(id).value("card_problem", "") == (digits.empty() ? "" : "wrong-card"));
            CHECK(room.choose(id, "a")["reason"] == "card-needed");
        }
        CHECK(room.post(room.who_is_who.token_of(phone_secret(number - 1), false))["reason"] == "card-needed");
    }
    CHECK(room.round()["ballots"] == 0);
    CHECK(room.hall.state().voters() == 0);
    CHECK(command(room, room.desk, {{"do", "hands"}, {"item", "v"}, {"option", "a"}, {"count", 3}})["detail"] ==
        "hands-with-cards");
    room.run({{"do", "questions"}, {"mode", "open"}});
    CHECK(send(room, phone(room, 50), {{"type", "ask"}, {"text", "Why?"}})["reason"] == "card-needed");
}

TEST_CASE("raised hands count for card holders who did not vote on a device, and for nobody else") {
    meeting room;
    const member_id first = room.claim(1, room.code(1));
    room.claim(2, room.code(2));
    room.claim(3, room.code(3));
    room.step("open");
    room.choose(first, "a");
    const auto hands = [](const char* option, int count) {
        return json{{"do", "hands"}, {"item", "v"}, {"option", option}, {"count", count}};
    };
    CHECK(command(room, room.desk, hands("b", 3))["detail"] == "hands-with-cards");
    room.run(hands("b", 2));
    CHECK(command(room, room.desk, hands("a", 1))["detail"] == "hands-with-cards");
    room.step("close");
    CHECK(room.round()["ballots"] == 3);
    CHECK(room.round()["result"]["winners"] == json::array({"b"}));
}

TEST_CASE("2,000 clients without cards change no result and add no entry of their own") {
    meeting room;
    room.step("open");
    room.choose(room.claim(1, room.code(1)), "b");
    const json before = room.round();
    const entry_number entries = room.hall.state().last();
    for (int number = 100; number < 2100; ++number) {
        const member_id who = phone(room, number, {{"group", "g"}});
        REQUIRE(room.choose(who, "a")["reason"] == "card-needed");
        room.clients.erase(who);
    }
    CHECK(room.round() == before);
    CHECK(room.hall.state().last() == entries);
}

TEST_CASE("a used card on a second phone or the tablet reveals and replaces no ballot") {
    meeting room;
    room.step("open");
    room.choose(room.claim(1, room.code(1)), "a");
    for (const member_id who : {room.claim(2, room.code(1)), room.tablet(3, room.code(1))}) {
        CHECK(room.you(who)["card_problem"] == "card-used");
        CHECK(room.last(who, "welcome")["mine"].empty());
        CHECK_FALSE(room.you(who).contains("entries"));
        CHECK(room.choose(who, "b")["reason"] == "card-needed");
    }
    CHECK(room.last(phone(room, 1), "welcome")["mine"]["v"]["ballot"]["choice"] == "a");
}

TEST_CASE("on the tablet a card is the same voter in every turn, and its ballots are never shown") {
    meeting room;
    room.step("open");
    const member_id first = room.tablet(1, room.code(1));
    room.choose(first, "a");
    const member_id second = room.tablet(2, room.code(1));
    CHECK_FALSE(room.you(second).contains("entries"));
    room.choose(second, "b");
    CHECK(room.round()["ballots"] == 1);
    for (const member_id who : {first, second}) {
        CHECK_FALSE(has_heard(room, who, R"("choice":)"));
        CHECK_FALSE(room.you(who).contains("token"));
    }
    CHECK(room.you(room.claim(3, room.code(1)))["card_problem"] == "card-used");
}

TEST_CASE("a ballot that the tablet resends gets its receipt again, but the id in the log does not") {
    meeting room;
    room.step("open");
    json cast{{"type", "cast"}, {"id", "from-the-tablet"}, {"item", "v"}, {"round", 1}, {"ballot", {{"choice", "a"}}}};
    const json receipt = send(room, room.tablet(1, room.code(1)), cast);
    REQUIRE(receipt["type"] == "receipt");
    const json logged = json::parse(room.lines().back());
    room.step("close");
    const member_id again = room.tablet(2, room.code(1));
    CHECK(send(room, again, cast) == receipt);
    cast["id"] = logged["once"];
    CHECK(send(room, again, cast)["reason"] == "closed");
}

TEST_CASE("after a reissue one ballot counts, also in a secret or reopened round, and the next round works") {
    const std::string secrecy = GENERATE("pseudonymous", "secret", "named");
    meeting room(secrecy.c_str());
    room.step("open");
    const member_id lost = room.claim(1, room.code(1));
    CHECK(room.choose(lost, "a")["type"] == "receipt");
    if (secrecy != "secret") room.step("close");
    room.run({{"do", "reissue"}, {"card", 1}});
    if (secrecy != "secret") room.step("open");
    CHECK(room.you(room.claim(2, room.code(1)))["card_problem"] == "card-revoked");
    const member_id fresh = room.claim(2, room.code(1, 2));
    CHECK(room.you(fresh)["too_late"] == json::array({"v"}));
    CHECK(room.choose(fresh, "b")["reason"] == "card-too-late");
    CHECK(room.choose(lost, "b")["reason"] == "card-revoked");
    room.step("close");
    room.pass(200);
    room.flush();
    CHECK(room.round()["result"]["scores"] == json{{"a", 1}, {"b", 0}});
    room.step("round");
    room.step("open");
    CHECK(room.choose(fresh, "b", 2)["type"] == "receipt");
    CHECK(room.choose(lost, "b", 2)["reason"] == "card-revoked");
    CHECK(room.hall.state().voters() == 1);
}

TEST_CASE("a reissued card is not too late if nobody else has held it") {
    meeting room;
    room.step("open");
    room.choose(room.claim(1, room.code(1)), "a");
    room.run({{"do", "reissue"}, {"card", 1}});
    room.run({{"do", "reissue"}, {"card", 2}});
    CHECK(room.choose(room.claim(1, room.code(1, 2)), "b")["type"] == "receipt");
    CHECK(room.choose(room.claim(2, room.code(2, 2)), "b")["type"] == "receipt");
    room.step("close");
    CHECK(room.round()["result"]["scores"] == json{{"a", 0}, {"b", 2}});
}

TEST_CASE("on the tablet a reissued card misses the open round, as the console warns") {
    meeting room;
    room.tablet(1, room.code(1));
    room.step("open");
    room.run({{"do", "reissue"}, {"card", 1}});
    CHECK(room.choose(room.tablet(2, room.code(1, 2)), "a")["reason"] == "card-too-late");
}

TEST_CASE("turnout and quorum use the cards that are valid at the close") {
    meeting room;
    room.step("open");
    room.choose(room.claim(1, room.code(1)), "a");
    room.pass(200);
    CHECK(room.round()["result"]["turnout"]["quorum_met"] == false);
    room.run({{"do", "revoke"}, {"card", 3}});
    room.run({{"do", "revoke"}, {"card", 4}});
    CHECK(room.last(room.desk, "tally")["result"]["turnout"]["quorum_met"] == true);
    room.step("close");
    room.run({{"do", "cards"}, {"count", 10}});
    room.run({{"do", "reissue"}, {"card", 4}});
    CHECK(room.round()["voters"] == 2);
    CHECK(room.round()["result"]["decision"]["is"] == "adopted");

    room.step("round");
    room.step("open");
    room.choose(phone(room, 1), "a", 2);
    room.step("close");
    CHECK(room.round(1)["voters"] == 13);
    CHECK(room.round(1)["result"]["decision"]["is"] == "no-quorum");
    room.pass(2000);
    CHECK(room.last(room.desk, "room")["cards"] ==
        json{{"issued", 14}, {"valid", 13}, {"claimed", 1}, {"reissued", 1}, {"revoked", 1}});
}

TEST_CASE("wrong guesses are answered late and limited per device, while a right card is answered at once") {
    meeting room;
    for (int i = 0; i < 5; ++i) CHECK(room.got(room.claim(1, "0001000000000000"), "welcome").empty());
    CHECK(room.you(room.claim(1, room.code(1)))["card_problem"] == "too-many-cards");
    for (int number = 100; number < 400; ++number) room.claim(number, "0002000000000000");
    CHECK(room.you(room.claim(2, room.code(2)))["card"] == 2);
    room.pass(5000);
    CHECK(room.you(room.claim(1, room.code(1)))["card"] == 1);
}

TEST_CASE("a claim that cannot be saved says so, and can be repeated") {
    meeting room;
    const member_id who = room.joins(json{{"type", "hello"}, {"role", "voter"}, {"card", room.code(1)}}.dump());
    room.fail();
    CHECK(room.you(who)["card_problem"] == "not-saving");
    room.pass(10'000);
    CHECK(room.you(room.claim(1, room.code(1)))["card"] == 1);
}

TEST_CASE("a hello behind a change of group is answered, also if the card is revoked in between") {
    meeting room;
    const member_id first = room.claim(1, room.code(4));
    room.acts(room.desk, "revoke-4", R"("do":"revoke","card":4)");
    const auto revocation = std::exchange(room.proposed, {});
    room.says(first, R"({"type":"hello","role":"voter","group":"h"})");
    room.hall.follow(room.log->append(revocation).value(), room.now);
    CHECK(room.you(phone(room, 1))["needs_card"] == true);
}

TEST_CASE("a phone that polls gets its answer when the claim is in the log") {
    meeting room;
    core::posted_hello says;
    says.what.token = phone_secret(1);
    says.what.card = room.code(1);
    const member_id id{1, ++room.made};
    room.hall.poll(id, says, room.now);
    CHECK(room.clients[id].got.empty());
    room.flush();
    CHECK(room.you(id)["card"] == 1);
}

TEST_CASE("admission is fixed once anyone has joined or cards exist") {
    const json cards{{"do", "agenda"}, {"what", {{"settings", {{"admission", "cards"}}}}}};
    bench joined;
    joined.voter();
    joined.flush();
    CHECK(command(joined, joined.facilitator(), cards)["detail"] == "admission-fixed");
    CHECK(command(joined, joined.facilitator(), {{"do", "cards"}, {"count", 1}})["reason"] == "bad-act");

    meeting room;
    room.run({{"do", "agenda"}, {"what", {{"settings", {{"digits", "arab"}}}}}});
    CHECK(room.hall.state().has_cards());
    CHECK(command(room, room.desk, {{"do", "agenda"}, {"what", {{"settings", {{"admission", "open"}}}}}})["detail"] ==
        "admission-fixed");
    CHECK(command(room, room.desk, {{"do", "agenda"}, {"what", {{"groups", json::array()}}}})["reason"] == "bad-act");
    CHECK(command(room, room.desk, {{"do", "cards"}, {"count", 1997}})["detail"] == "cards-limit");
    room.run({{"do", "cards"}, {"count", 1996}});
}

TEST_CASE("the verifier rejects a log in which a round has more voters than claimed cards") {
    meeting room;
    room.step("open");
    room.choose(room.claim(1, room.code(1)), "a");
    audit check;
    for (const std::string& line : room.lines()) check.add(line);
    CHECK_FALSE(check.finish().fault);

    entry extra = std::get<entry>(read_entry(room.lines().back()));
    ++extra.number;
    std::get<ballot_sealed>(extra.what).voter = "someone-else";
    check.add(to_line(extra));
    const audit_report found = check.finish();
    REQUIRE(found.is == audit_report::verdict::altered);
    CHECK(found.fault->entry == extra.number);
    CHECK(found.fault->text.find("more voters than claimed voting cards") != std::string::npos);
}

}  // namespace sawt::test::voting_cards
