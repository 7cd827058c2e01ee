#include "tests/room/commands.hpp"

#include <sawt/agenda_json.hpp>

namespace sawt::test::presenting {

namespace {

json image(char digit) {
    return {{"full", std::string(64, digit)}, {"small", std::string(64, '0')}, {"w", 1920}, {"h", 1080},
        {"alt", {{"ar", "وصف"}, {"en", "Description"}}}};
}

json page(const char* id, char digit) {
    return {{"id", id}, {"kind", "slide"}, {"title", id}, {"deck", "d1"}, {"image", image(digit)},
        {"speaker_note", "private remark"}};
}

json deck_with_vote() {
    const json logo_vote{{"id", "v"}, {"kind", "vote"}, {"title", "Logo"}, {"method", "plurality"},
        {"speaker_note", "private remark"},
        {"options", json::array({{{"id", "a"}, {"text", "A"}, {"image", image('c')}}})}};
    return json::array({page("d1-1", '1'), logo_vote, page("d1-2", '2')});
}

}  // namespace

TEST_CASE("speaker notes go to the console only, and the projector learns the next picture") {
    bench room(agenda_with(deck_with_vote().dump().c_str()));
    const member_id desk = room.facilitator(), stage = projector(room), voter = phone(room, 1);
    CHECK(room.last(stage, "welcome")["workshop"]["stage"]["next_image"] == image('1')["full"]);
    must_run(room, desk, {{"do", "show"}, {"item", "d1-1"}});
    must_run(room, desk, {{"do", "open"}, {"item", "v"}});
    CHECK(room.last(stage, "change")["stage"]["next_image"] == image('2')["full"]);
    CHECK(room.last(voter, "change")["items"][0]["options"][0]["image"] == image('c'));
    CHECK_FALSE(has_heard(room, voter, image('2')["full"]));
    must_run(room, desk, {{"do", "show"}, {"item", "d1-2"}});
    CHECK_FALSE(room.last(stage, "change")["stage"].contains("next_image"));

    CHECK(has_heard(room, desk, "private remark"));
    for (const member_id who : {stage, voter, projector(room), room.voter()})
        CHECK_FALSE(has_heard(room, who, "private remark"));
}

TEST_CASE("a copy of the agenda keeps pictures, notes, branding and admission") {
    const json look{{"accent", "#0b6e4f"}, {"logos", json::array({image('d')})}};
    bench room(
        agenda_with(deck_with_vote().dump().c_str(), {{"branding", look}, {"settings", {{"admission", "cards"}}}}));
    const json copy = agenda_json(room.hall.state(), agenda_copy::as_template);
    CHECK(copy["branding"] == look);
    CHECK(copy["settings"]["admission"] == "cards");
    CHECK(copy["items"][0] == page("d1-1", '1'));
    CHECK(copy["items"][1]["options"][0]["image"] == image('c'));
    CHECK(copy["items"][1]["speaker_note"] == "private remark");
}

TEST_CASE("a malformed picture or colour is refused with its path") {
    const auto path = [](const json& more) {
        const auto read = read_agenda(json::parse(agenda_with("[]", more)));
        return std::holds_alternative<agenda_problem>(read) ? std::get<agenda_problem>(read).path : std::string{};
    };
    const auto logo = [](const char* member, const json& value) {
        json changed = image('a');
        changed[member] = value;
        return json{{"branding", {{"logos", json::array({changed})}}}};
    };
    CHECK(path({{"branding", {{"accent", "#0B6E4F"}}}}).empty());
    for (const json& colour : {json("red"), json("#fff"), json("#000000;x"), json(""), json(3)})
        CHECK(path({{"branding", {{"accent", colour}}}}) == "branding.accent");
    CHECK(path(logo("full", "../../log-key")) == "branding.logos[0].full");
    CHECK(path(logo("small", std::string(64, 'A'))) == "branding.logos[0].small");
    CHECK(path(logo("w", 1921)) == "branding.logos[0].w");
    CHECK(path({{"branding", {{"logos", std::vector<json>(5, image('a'))}}}}) == "branding.logos");
}

}  // namespace sawt::test::presenting
