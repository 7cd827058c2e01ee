#include "server/core/identity.hpp"
#include "tests/catch.hpp"

#include <sawt/text.hpp>

using namespace sawt::core;

namespace {

workshop_keys some_keys() {
    return {"facilitator-key-1234567", "stage-key-1234567890123", "organiser-key-123456789",
        "secret-secret-secret-secret", ""};
}

}  // namespace

TEST_CASE("only the server's own tokens are tokens") {
    const identity here(some_keys());
    const std::string token = here.make_token({1, 2, 3});
    CHECK(here.is_token(token));
    CHECK(sawt::is_id(token));
    for (std::size_t i = 0; i < token.size(); ++i) {
        std::string forged = token;
        forged[i] = forged[i] == 'A' ? 'B' : 'A';
        CHECK_FALSE(here.is_token(forged));
    }
    CHECK_FALSE(here.is_token(""));
    CHECK_FALSE(here.is_token(token + "A"));
    workshop_keys other = some_keys();
    other.secret = "another";
    CHECK_FALSE(identity(other).is_token(token));
}

TEST_CASE("a voter has another pseudonym for each item, and another one for having taken part") {
    const identity here(some_keys());
    const std::string token = here.make_token({7});
    CHECK(here.voter(token, "a") == here.voter(token, "a"));
    CHECK(here.voter(token, "a") != here.voter(token, "b"));
    CHECK(here.voter(token, "a") != here.participant(token));
    CHECK(here.voter(here.make_token({8}), "a") != here.voter(token, "a"));
    CHECK(sawt::is_id(to_text(here.voter(token, "a"))));
    CHECK(to_text(here.voter(token, "a")).size() == 22);
    CHECK(packed_token(token).text() == token);
}

// Phones keep their tokens and logs their pseudonyms, for years. These were computed with Python's hmac and base64.
TEST_CASE("tokens and pseudonyms are what they have always been") {
    workshop_keys keys = some_keys();
    keys.secret = "secret";
    const identity here(keys);
    const std::string token = here.make_token({1, 2, 3});
    CHECK(token == "AQIDAAAAAAAAAAAAAAAAAA9zraY6WfQt5h");
    CHECK(to_text(here.participant(token)) == "o9S63L4kI_07nXF7LfqZww");
    CHECK(to_text(here.voter(token, "priorities")) == "XAkOQ_54N0ByEPqSfk0PAg");
}

// Computed with Python's hmac from the definitions of 0.3.0, for secrets around the block size of SHA-256.
TEST_CASE("card codes, tablet tokens and private ids are those of earlier releases") {
    struct known_answer {
        std::size_t secret_bytes;
        std::string card, tablet_token, private_id;
    };
    const std::vector<known_answer> answers{
        {43, "0007200075884643", "oXsQ3b8Co_JKn3kq5srFkwv_COdKYwL2TI", "AChbMgD9_G2fQiDwKK4ulQ"},
        {64, "0007682336136227", "pOnoGEMwWanevJYkxt8qHAoIdoZNhPBt-e", "1SGN1DE6D46EmldQWPxqug"},
        {65, "0007278333425609", "qRSrnwGoUMMDsYwNHjth-ga0TfApGfs8X_", "GTS2bljKXBWrO7BRlq9HDg"},
    };
    for (const known_answer& known : answers) {
        workshop_keys keys = some_keys();
        keys.secret.assign(known.secret_bytes, 'k');
        const identity here(keys);
        CHECK(here.card_code(7, 2) == known.card);
        CHECK(here.tablet_token(known.card) == known.tablet_token);
        CHECK(packed_token(known.tablet_token).text() == known.tablet_token);
        CHECK(here.once("voter", std::string(64, 'i')) == known.private_id);
    }
}

TEST_CASE("each key opens its role, and the facilitator's also stage and records") {
    const identity here(some_keys());
    CHECK(here.opens(role::facilitator, "facilitator-key-1234567"));
    CHECK(here.opens(role::stage, "facilitator-key-1234567"));
    CHECK(here.opens(role::organiser, "facilitator-key-1234567"));
    CHECK(here.opens(role::stage, "stage-key-1234567890123"));
    CHECK_FALSE(here.opens(role::facilitator, "stage-key-1234567890123"));
    CHECK_FALSE(here.opens(role::facilitator, "organiser-key-123456789"));
    CHECK_FALSE(here.opens(role::organiser, "stage-key-1234567890123"));
    CHECK_FALSE(here.opens(role::stage, ""));
}

TEST_CASE("keys come back from what is stored, and nothing else does") {
    const auto again = read_keys(to_json_text(some_keys()));
    REQUIRE(again);
    CHECK(again->secret == some_keys().secret);
    CHECK_FALSE(read_keys("{}"));
    CHECK_FALSE(read_keys("x"));

    // A bit that flips on a disk makes no other keys: they cannot be read, or they are what they were.
    const std::string text = to_json_text(some_keys());
    for (std::size_t at = 0; at < text.size() * 8; ++at) {
        std::string flipped = text;
        flipped[at / 8] = static_cast<char>(flipped[at / 8] ^ (1 << at % 8));
        const auto read = read_keys(flipped);
        CHECK((!read || to_json_text(*read) == text));
    }
    CHECK(read_keys(
        R"({"facilitator":"f","stage":"s","organiser":"o","secret":"k","source":""})"));  // as earlier versions wrote
                                                                                          // them
}

TEST_CASE("base64url has no padding and no characters that an address would change") {
    CHECK(to_base64url("") == "");
    CHECK(to_base64url("f") == "Zg");
    CHECK(to_base64url("fo") == "Zm8");
    CHECK(to_base64url("foo") == "Zm9v");
    CHECK(to_base64url("\xfb\xff") == "-_8");
    std::array<unsigned char, 2> bytes{};
    from_base64url("-_8", bytes);
    CHECK(bytes == std::array<unsigned char, 2>{0xfb, 0xff});
    from_base64url("Zm9vYmFy", bytes);
    CHECK(bytes == std::array<unsigned char, 2>{'f', 'o'});
}

TEST_CASE("the key of a secret round stands with the others until it is taken out, and nothing else changes") {
    const std::string before = to_json_text(some_keys());
    const round_id round{"ideas", 2};
    const std::string with = with_round_key(before, round, sealing_key{9, 8, 7});
    REQUIRE(read_keys(with));
    CHECK(read_keys(with)->rounds == std::map<round_id, sealing_key>{{round, {9, 8, 7}}});
    CHECK(read_keys(with)->facilitator == some_keys().facilitator);
    CHECK(without_round_key(with, round, sealing_key{9, 8, 7}) == before);
    // Another node, which comes late.
    CHECK(with_round_key(with, round, sealing_key{1}) == with);
    CHECK(without_round_key(with, round, sealing_key{1}) == with);

    std::string flipped = with;
    flipped[flipped.find("ideas/2") + 12] ^= 1;
    CHECK_FALSE(read_keys(flipped));
}

TEST_CASE("the pages' keys can be changed in what is stored, and nothing else changes") {
    workshop_keys before = some_keys();
    before.source = "source";
    std::string stored = to_json_text(before);
    stored.replace(0, 1, R"({"of another version":1,)");
    const std::string now = with_page_keys(stored, {"f", "s", "o"});
    CHECK(now.find(R"("of another version":1)") != std::string::npos);
    CHECK(now.find(before.facilitator) == std::string::npos);
    const auto keys = read_keys(now);
    REQUIRE(keys);
    CHECK(keys->facilitator == "f");
    CHECK(keys->stage == "s");
    CHECK(keys->organiser == "o");
    CHECK(keys->secret == before.secret);
    CHECK(keys->source == before.source);
    CHECK(tablet_key(*keys) != tablet_key(before));

    const identity was(before), is = was.with({"f", "s", "o"});
    CHECK(tablet_key(is.keys()) == tablet_key(*keys));
    CHECK(is.is_token(was.make_token({1})));
    CHECK(is.opens(role::facilitator, "f"));
    CHECK_FALSE(is.opens(role::facilitator, before.facilitator));
}
