// Secret ballots that arrive encrypted to the key of their round.
#include "server/core/input_limits.hpp"
#include "server/core/sealed_box.hpp"
#include "tests/room/bench.hpp"

#include <sawt/merkle.hpp>

namespace sawt::test::encrypted {

namespace {

constexpr const char* agenda = R"({"items":[
  {"id":"priorities","kind":"vote","method":"plurality","options":[{"id":"lab","text":"L"},{"id":"school","text":"S"}],
   "secrecy":"secret","title":"Sample"},
  {"id":"other","kind":"vote","method":"plurality","options":[{"id":"lab","text":"L"},{"id":"school","text":"S"}],
   "title":"Sample"}],"languages":["en"],"sawt":1,"settings":{"group_limit":1},"title":"Sample"})";
constexpr const char* secret = "0123456789abcdef0123456789abcdef";

json key_in(const json& message) { return message.at("ballot_keys").at("priorities/1"); }

std::string box_of(const json& content, const json& key, std::size_t extra_bytes = 0) {
    std::string text = content.dump();
    text.resize(key["bytes"].get<std::size_t>() + extra_bytes, ' ');
    return core::seal_box(text, key["key"].get<std::string>()).value();
}

json answer_to(
    bench& b, member_id who, const std::string& id, const std::string& box, const char* item = "priorities") {
    b.says(who, json{{"type", "cast"}, {"id", id}, {"item", item}, {"round", 1}, {"encrypted", box}}.dump());
    b.flush();
    json newest;
    for (const json& one : b.clients[who].got)
        if (one.value("id", "") == id) newest = one;
    return newest;
}

struct open_vote {
    open_vote() {
        b.flush();
        command("open");
    }
    void command(const std::string& name, const std::string& item = "priorities") {
        b.acts(desk, name + "-" + item, R"("do":")" + name + R"(","item":")" + item + "\"");
        b.flush();
    }
    json you() { return b.last(phone, "welcome")["you"]; }
    json key() { return key_in(b.got(phone, "change").front()); }
    json content(const char* choice) {
        return {{"voter", you()["voter"]}, {"secret", secret}, {"ballot", {{"choice", choice}}}};
    }
    std::string hello() { return json{{"type", "hello"}, {"role", "voter"}, {"token", you()["token"]}}.dump(); }
    std::uint64_t ballots() const { return b.hall.state().find("priorities")->now().ballots_told(); }

    bench b{agenda};
    member_id desk = b.facilitator();
    member_id phone = b.voter();
};

}  // namespace

TEST_CASE("an encrypted ballot is counted under the code of its secret, and no connection is told the choice") {
    open_vote vote;
    const member_id other_tab = vote.b.joins(vote.hello());
    CHECK(key_in(vote.b.last(other_tab, "welcome")) == vote.key());
    const json receipt = answer_to(vote.b, vote.phone, "ballot-1", box_of(vote.content("school"), vote.key()));
    REQUIRE(receipt["type"] == "receipt");
    const member_id reloaded = vote.b.joins(vote.hello());
    for (const json& told :
        {vote.b.last(other_tab, "receipt"), vote.b.last(reloaded, "welcome")["mine"]["priorities"]}) {
        CHECK(told["entry"] == receipt["entry"]);
        CHECK_FALSE(told.contains("ballot"));
        CHECK_FALSE(told.contains("id"));
    }
    vote.command("close");
    const json opened = json::parse(vote.b.lines().back());
    CHECK(opened["ballot"] == json{{"choice", "school"}});
    CHECK(opened["code"] == code_of(secret));
    CHECK_FALSE(vote.b.last(vote.b.joins(vote.hello()), "welcome").contains("ballot_keys"));
}

TEST_CASE("an encrypted ballot that is sent again gets its first receipt, also once the key is destroyed") {
    open_vote vote;
    const auto fresh_box = [&] { return box_of(vote.content("lab"), vote.key()); };
    const json receipt = answer_to(vote.b, vote.phone, "ballot-1", fresh_box());
    CHECK(answer_to(vote.b, vote.phone, "ballot-1", fresh_box()) == receipt);
    CHECK(answer_to(vote.b, vote.phone, "ballot-2", "")["retry"] == true);
    vote.command("close");
    REQUIRE(vote.b.kept_keys.empty());
    for (const std::string& box : {fresh_box(), std::string()}) {
        CHECK(answer_to(vote.b, vote.phone, "ballot-1", box) == receipt);
        CHECK(answer_to(vote.b, vote.phone, "ballot-2", box)["reason"] == "closed");
    }
    CHECK(vote.ballots() == 1);
}

TEST_CASE("a ballot that was encrypted before a restart is accepted after it") {
    open_vote vote;
    bench restarted(vote.b.lines(), vote.b.kept_keys);
    const member_id phone = restarted.joins(vote.hello());
    CHECK(key_in(restarted.last(phone, "welcome")) == vote.key());
    CHECK(answer_to(restarted, phone, "ballot-1", box_of(vote.content("lab"), vote.key()))["type"] == "receipt");
}

TEST_CASE("a box that cannot be accepted is refused, and never counted as an abstention") {
    open_vote vote;
    vote.command("open", "other");
    const json key = vote.key(), good = vote.content("lab");
    const auto with = [&](const char* name, const json& value) {
        json changed = good;
        changed[name] = value;
        return box_of(changed, key);
    };
    std::string altered = box_of(good, key);
    altered[70] = altered[70] == 'A' ? 'B' : 'A';
    const json other_key{
        {"key", to_base64(core::derive_box_keys("another", "key").public_key)}, {"bytes", key["bytes"]}};
    int sent = 0;
    const auto answer = [&](member_id who, const std::string& box, const char* item = "priorities") {
        return answer_to(vote.b, who, "refused-" + std::to_string(++sent), box, item);
    };
    for (const std::string& box : {altered, box_of(good, other_key), box_of(good, key, 1), box_of(json::array(), key),
             with("secret", "short"), with("ballot", "lab"), with("voter", 1), std::string("AAAA"), std::string("?")})
        CHECK(answer(vote.phone, box)["detail"] == "not-decrypted");
    CHECK(answer(vote.b.voter(), box_of(good, key))["detail"] == "not-decrypted");  // an eavesdropper's copy
    CHECK(answer(vote.phone, box_of(good, key), "other")["detail"] == "not-decrypted");
    CHECK(answer(vote.desk, box_of(good, key))["reason"] == "not-allowed");
    CHECK(answer(vote.phone, std::string(core::encrypted_ballot_bytes_max + 1, 'A'))["reason"] == "bad-message");

    const json invalid = answer(vote.phone, with("ballot", {{"school", 1}}));
    CHECK(invalid["reason"] == "invalid-ballot");
    CHECK(invalid.dump().find("school") == std::string::npos);
    CHECK(vote.ballots() == 0);
    CHECK(vote.b.hall.state().find("other")->now().ballots_told() == 0);
}

}  // namespace sawt::test::encrypted
