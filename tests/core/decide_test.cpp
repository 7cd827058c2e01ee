#include "server/core/decide.hpp"
#include "server/core/refusal_text.hpp"
#include "tests/catch.hpp"
#include "tests/core/running.hpp"

using namespace sawt;
using namespace sawt::core;
using tests::running;

namespace {

act_request asks(deed what, const std::string& item = "") {
    act_request asked;
    asked.what.what = what;
    asked.what.item = item;
    asked.what.id = "12345678";
    return asked;
}

std::optional<refusal> refused(const running& w, const actor& who, const cast& asked) {
    return objection(w.state, who.as, who.gave_name, ballot_of(w.state, who, asked));
}

}  // namespace

TEST_CASE("only voters cast and only the facilitator acts") {
    running w;
    w.acts(deed::open, "priorities");
    const cast ballot{"12345678", "priorities", 1, R"({"points":{"a":1}})"};
    CHECK_FALSE(refused(w, {role::voter, "v", "tanneries"}, ballot));
    CHECK(refused(w, {role::facilitator, "v", "tanneries"}, ballot).value().why == reason::not_allowed);
    for (const role as : {role::voter, role::stage, role::organiser})
        CHECK(std::get<refusal>(decide(w.state, {as, "", ""}, asks(deed::close, "priorities"), 0, {})).why ==
            reason::not_allowed);
    CHECK(std::holds_alternative<event>(
        decide(w.state, {role::facilitator, "", ""}, asks(deed::close, "priorities"), 0, {})));
}

TEST_CASE("the wall's own window turns what is on the wall, and chooses nothing") {
    running w;
    act_request turn = asks(deed::show);
    turn.what.look.page = 2;
    const auto decided = decide(w.state, {role::stage, "", ""}, turn, 0, {});
    CHECK(std::get<act>(std::get<event>(decided)).by == "stage");
    CHECK(std::get<refusal>(decide(w.state, {role::organiser, "", ""}, turn, 0, {})).why == reason::not_allowed);
    CHECK(std::get<refusal>(decide(w.state, {role::stage, "", ""}, asks(deed::show, "priorities"), 0, {})).why ==
        reason::not_allowed);
}

TEST_CASE("what the fold would refuse is refused beforehand, with the same reason") {
    running w;
    const cast early{"12345678", "priorities", 1, R"({"points":{"a":1}})"};
    CHECK(refused(w, {role::voter, "v", "tanneries"}, early).value().why == reason::not_open);
    CHECK(std::get<refusal>(decide(w.state, {role::facilitator, "", ""}, asks(deed::open, "nowhere"), 0, {})).why ==
        reason::unknown_item);
}

TEST_CASE(
    "what a ballot's rule does not read is dropped, unless nothing would be left, and old logs are read as before") {
    running w;
    w.acts(deed::open, "priorities");
    const std::string junk = R"({"note":"signed and kept for ever","points":{"a":1}})";
    const actor voter{role::voter, "v", "tanneries"};
    CHECK(std::get<ballot_cast>(ballot_of(w.state, voter, {"12345678", "priorities", 1, junk})).ballot ==
        R"({"points":{"a":1}})");
    const refusal why = refused(w, voter, {"12345678", "priorities", 1, R"({"note":{"a":1}})"}).value();
    CHECK(why.why == reason::invalid_ballot);
    CHECK(why.detail == "unknown-member");
    CHECK(text_for(why, *find_language("en")) ==
        "Your answer contains data that this vote does not accept. (ballot.note)");
    CHECK_FALSE(w.votes("v", junk).refused);
}

TEST_CASE("a countdown gets its end from the clock, and warns unless it is told to close") {
    running w;
    w.acts(deed::open, "priorities");
    act_request asked = asks(deed::countdown, "priorities");
    asked.what.seconds = 90;
    const auto decided = decide(w.state, {role::facilitator, "", ""}, asked, 1000, {});
    const act& done = std::get<act>(std::get<event>(decided));
    CHECK(done.ends == 1090);
    CHECK(done.then == "warn");
    w.does(done);
    CHECK(std::holds_alternative<refusal>(decide_countdown(w.state, *w.state.find("priorities"))));
    asked.what.then = "close";
    asked.what.id = "87654321";
    w.does(std::get<event>(decide(w.state, {role::facilitator, "", ""}, asked, 1000, {})));
    const auto closing = decide_countdown(w.state, *w.state.find("priorities"));
    CHECK(std::get<act>(std::get<event>(closing)).by == "countdown");
}

TEST_CASE("an item made at the desk gets its ids") {
    running w;
    act_request asked = asks(deed::add);
    asked.what.body = R"({"kind":"vote","method":"plurality","options":[{"text":"x"},{"text":"y"}],"title":"t"})";
    const auto decided = decide(w.state, {role::facilitator, "", ""}, asked, 0, {1, 2, 3});
    REQUIRE(std::holds_alternative<event>(decided));
    w.does(std::get<event>(decided));
    const item& made = w.state.items().back()->plan;
    CHECK(made.id.starts_with("i-"));
    CHECK(made.option_ids == std::vector<std::string>{"1", "2"});
}

TEST_CASE("every reason has a text in every language") {
    for (int i = 0; i <= static_cast<int>(reason::too_busy); ++i)
        for (const std::string_view code : language_codes())
            CHECK(text_for({static_cast<reason>(i), "", {}}, wanted_language(code)) != to_text(static_cast<reason>(i)));
    for (const char* why :
        {"stopping", "unknown-workshop", "workshop-stopped", "wrong-key", "wrong-token", "too-big", "hello-late",
            "slow-reader", "too-many-messages", "full", "unknown-entry", "not-found", "wrong-method", "server-error"})
        for (const std::string_view code : language_codes()) CHECK(text_for_reason(why, wanted_language(code)) != why);
    CHECK(text_for({reason::bad_act, "", "why"}, wanted_language("en")).find("(why)") != std::string::npos);
    CHECK(may_pass(reason::not_saving));
    CHECK_FALSE(may_pass(reason::closed));
}
