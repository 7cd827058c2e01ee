// What voters learn after the receipt, and how pages show their keys.
#include "tests/room/bench.hpp"

using namespace sawt;
using namespace sawt::test;

namespace {

std::string told_token(bench& b, member_id who) { return b.last(who, "welcome")["you"]["token"]; }

member_id comes_back(bench& b, const std::string& token) {
    return b.joins(R"({"type":"hello","role":"voter","token":")" + token + "\"}");
}

}  // namespace

// Somebody had a voter's token and voted again in that name; the first phone went on showing its own choice as counted.
TEST_CASE("every phone of a voter learns at once which ballot counts") {
    bench b;
    b.open();
    const member_id mine = b.voter();
    b.flush();
    b.casts(mine, "ballot-1", R"({"points":{"a":3}})");
    b.flush();
    const std::string token = told_token(b, mine);
    const member_id other = comes_back(b, token), stranger = b.voter();
    b.flush();
    b.forget();
    b.casts(other, "ballot-2", R"({"points":{"b":1}})");
    b.flush();

    const json told = b.last(mine, "receipt"), receipt = b.last(other, "receipt");
    CHECK(b.got(mine, "receipt").size() == 1);
    CHECK(told["id"] == "ballot-2");
    CHECK(told["item"] == "priorities");
    CHECK(told["round"] == 1);
    CHECK(told["ballot"] == json::parse(R"({"points":{"b":1}})"));
    for (const char* same : {"entry", "leaf", "code"}) CHECK(told[same] == receipt[same]);
    CHECK(b.got(other, "receipt").size() == 1);
    CHECK_FALSE(receipt.contains("ballot"));
    CHECK(b.got(stranger, "receipt").empty());

    SECTION("also when it came without a socket") {
        b.forget();
        const auto says = core::read_posted_cast(
            R"({"type":"cast","id":"ballot-3","item":"priorities","round":1,"ballot":{"points":{"a":1}}})");
        b.hall.visit({9, 1}, token, std::get<core::posted_cast>(says), {}, b.now);
        b.flush();
        for (const member_id phone : {mine, other}) CHECK(b.last(phone, "receipt")["id"] == "ballot-3");
    }
}

TEST_CASE("a ballot that was replaced says by which one, also after a restart") {
    bench b;
    b.open();
    const member_id phone = b.voter();
    b.flush();
    b.casts(phone, "ballot-1", R"({"points":{"a":3}})");
    b.flush();
    const entry_number first = b.last(phone, "receipt")["entry"];
    CHECK_FALSE(b.hall.replaced(first));
    b.now += 120'000;
    b.casts(phone, "ballot-2", R"({"points":{"a":2}})");
    b.flush();
    const entry_number second = b.last(phone, "receipt")["entry"];
    REQUIRE(b.hall.replaced(first));
    CHECK(b.hall.replaced(first)->entry == second);
    CHECK(b.hall.replaced(first)->at == whole_minute(b.now / 1000));
    CHECK_FALSE(b.hall.replaced(second));

    bench again;
    room::room anew{again.who_is_who, again};
    (void)b.log->follow("482913", 1, second,
        [&](log::stored_entry&& one) { anew.replay(std::get<entry>(read_entry(one.line)), one.leaf); });
    REQUIRE(anew.replaced(first));
    CHECK(anew.replaced(first)->entry == second);
}

TEST_CASE("a voter is told which of their ballots stand, in each round, and which are left out") {
    json agenda = json::parse(plan);
    agenda["items"][1]["secrecy"] = "named";
    bench b(agenda.dump());
    b.open();
    const std::string hello = R"({"type":"hello","role":"voter","group":"tanneries","name":"Sample"})";
    const member_id desk = b.facilitator(), early = b.joins(hello);
    b.flush();
    const member_id late = b.joins(hello);
    b.flush();
    const std::string token = told_token(b, late);
    const auto since = std::to_string(b.hall.state().last());
    for (const member_id who : {early, late}) b.casts(who, "ballot-1", R"({"points":{"a":3}})");
    b.flush();
    const entry_number first = b.last(late, "receipt")["entry"];
    b.acts(desk, "close-1-1", R"("do":"close","item":"priorities")");
    b.acts(desk, "late-1-1-1", R"("do":"exclude","item":"priorities","since":)" + since);
    b.acts(desk, "round-1-1", R"("do":"round","item":"priorities")");
    b.acts(desk, "open-2-1-1", R"("do":"open","item":"priorities")");
    for (int i = 0; i < 4; ++i) b.flush();
    b.casts(late, "ballot-2", R"({"points":{"b":3}})", 2);
    b.flush();

    const json you = b.last(comes_back(b, token), "welcome")["you"];
    CHECK(you["entries"] == json{{"priorities/1", first}, {"priorities/2", b.last(late, "receipt")["entry"]}});
    CHECK(you["left_out"] == json{"priorities/1"});
    CHECK_FALSE(b.last(comes_back(b, told_token(b, early)), "welcome")["you"].contains("left_out"));
}

TEST_CASE("a key that was changed ends whoever came in with an old one, and no phone") {
    bench b;
    b.open();
    const member_id phone = b.voter(), desk = b.facilitator(),
                    wall = b.joins(R"({"type":"hello","role":"stage","key":"stage-key"})"),
                    records = b.joins(R"({"type":"hello","role":"organiser","key":"organiser-key"})");
    b.flush();
    const std::string token = told_token(b, phone);
    b.hall.take_keys({"new-facilitator", "new-stage", "new-organiser"});
    for (const member_id who : {desk, wall, records}) CHECK(b.clients[who].dismissed == "key-changed");
    CHECK(b.clients[phone].dismissed.empty());
    CHECK(b.clients[b.facilitator()].dismissed == "wrong-key");
    b.casts(phone, "ballot-1", R"({"points":{"a":3}})");
    b.flush();
    CHECK(b.got(phone, "receipt").size() == 1);

    const member_id again = b.joins(R"({"type":"hello","role":"facilitator","key":"new-facilitator"})");
    CHECK(b.last(again, "welcome")["role"] == "facilitator");
    CHECK(b.last(comes_back(b, token), "welcome")["mine"]["priorities"]["id"] == "ballot-1");
}

TEST_CASE("a phone makes its own token, and need not be told it") {
    bench b;
    b.open();
    const std::string secret = "00112233445566778899aabbccddeeff";
    const member_id plain = comes_back(b, secret), again = comes_back(b, secret), sealed{0, 60};
    const std::string token = told_token(b, plain);
    CHECK(b.who_is_who.is_token(token));
    CHECK(told_token(b, again) == token);
    core::hello says;
    says.token = secret;
    says.omits_token = true;
    b.hall.hello(sealed, says, b.now);
    const json you = b.last(sealed, "welcome")["you"];
    CHECK_FALSE(you.contains("token"));
    CHECK(you["voter"] == b.last(plain, "welcome")["you"]["voter"]);

    // The tablet's key goes with it each time.
    says.key = core::tablet_key(b.who_is_who.keys());
    const member_id tablet{0, 61};
    b.hall.hello(tablet, says, b.now);
    CHECK(b.last(tablet, "welcome")["you"]["tablet"] == true);
    for (const char* wrong : {"0011", "00112233445566778899aabbccddeefg", "00112233445566778899aabbccddeeff0"})
        CHECK(b.clients[comes_back(b, wrong)].dismissed == "wrong-token");
}
