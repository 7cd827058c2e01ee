// Secret votes as the room holds them: sealed while they are open, opened together, and nobody's from then on.
#include "tests/room/bench.hpp"

#include <sawt/audit.hpp>
#include <sawt/canonical.hpp>

#include <algorithm>
#include <numeric>
#include <random>
#include <set>

using namespace sawt;
using nlohmann::json;
using room::member_id;
using test::bench;

namespace {

constexpr std::size_t people = 30;

// As many options as people, so that who is matched by chance is one of thirty.
std::string plan_of(const std::string& secrecy, std::size_t limit = 5) {
    json options = json::array();
    for (std::size_t i = 0; i < people; ++i)
        options.push_back({{"id", "o" + std::to_string(100 + i)}, {"text", std::to_string(i)}});
    return *canonical(json{{"sawt", 1}, {"title", "W"}, {"languages", {"en"}}, {"settings", {{"group_limit", limit}}},
        {"items",
            {{{"id", "priorities"}, {"kind", "vote"}, {"method", "plurality"}, {"title", "T"}, {"secrecy", secrecy},
                {"options", options}}}}});
}

std::string choice(std::size_t of) { return "o" + std::to_string(100 + of); }
std::string ballot(std::size_t of) { return R"({"choice":")" + choice(of) + "\"}"; }

// As a phone makes them: nobody guesses one.
std::string id_of(std::size_t person) { return to_hex(sha256("phone " + std::to_string(person))).substr(0, 32); }

const vote_round& round_in(const bench& b) { return b.hall.state().find("priorities")->now(); }

struct secret_vote {
    bench b;
    member_id desk = b.facilitator();
    std::vector<member_id> phones;

    explicit secret_vote(const std::string& secrecy = "secret", std::size_t limit = 5) : b(plan_of(secrecy, limit)) {
        b.flush();
        for (std::size_t i = 0; i < people; ++i) phones.push_back(b.voter());
        b.flush();
        opens();
    }
    void opens() {
        b.acts(desk, "open-1-1", R"("do":"open","item":"priorities")");
        b.flush();
    }
    void closes() {
        b.acts(desk, "close-1-1", R"("do":"close","item":"priorities")");
        b.flush();
    }
    void vote(std::size_t person, std::size_t option) {
        b.casts(phones[person], id_of(person), ballot(option));
        b.flush();
    }
};

// Each person's choice; the same each time.
std::vector<std::size_t> choices() {
    std::vector<std::size_t> all(people);
    std::iota(all.begin(), all.end(), 0);
    std::shuffle(all.begin(), all.end(), std::mt19937_64(7));
    return all;
}

std::vector<json> entries_of(const bench& b, const std::string& type) {
    std::vector<json> all;
    for (const std::string& line : b.lines()) {
        json one = json::parse(line);
        if (one["type"] != type) continue;
        one["leaf"] = to_hex(leaf_hash(line));
        one["bytes"] = 100'000 + line.size();
        all.push_back(std::move(one));
    }
    return all;
}

// The places that entries have when they are sorted by one member.
std::vector<std::size_t> ranks(const std::vector<json>& entries, const std::string& by) {
    std::vector<std::size_t> order(entries.size()), place(entries.size());
    std::iota(order.begin(), order.end(), 0);
    std::stable_sort(
        order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return entries[a][by] < entries[b][by]; });
    for (std::size_t i = 0; i < order.size(); ++i) place[order[i]] = i;
    return place;
}

// Somebody in the last row has seen who voted one after the other, and has the log. Whatever of the entries that came
// then is put beside whatever of the ballots that can be read: how many votes have a name in the best guess?
std::size_t best_guess(
    const bench& b, const std::string& came, const std::string& read, const std::vector<std::size_t>& truth) {
    const std::vector<json> seen = entries_of(b, came), told = entries_of(b, read);
    REQUIRE(seen.size() == people);
    REQUIRE(told.size() == people);
    std::size_t best = 0;
    for (const auto& [by, unused] : seen.front().items())
        for (const auto& [of, unused_too] : told.front().items())
            for (const bool reversed : {false, true}) {
                const auto person = ranks(seen, by), vote = ranks(told, of);
                std::size_t right = 0;
                for (std::size_t i = 0; i < people; ++i)
                    for (std::size_t k = 0; k < people; ++k)
                        right += person[i] == (reversed ? people - 1 - vote[k] : vote[k]) &&
                            told[k]["ballot"]["choice"] == choice(truth[i]);
                best = std::max(best, right);
            }
    return best;
}

}  // namespace

TEST_CASE("who sees everybody vote and gets the log links no more ballots to their voters than by chance") {
    const std::vector<std::size_t> truth = choices();
    for (const std::string secrecy : {"pseudonymous", "secret"}) {
        secret_vote day(secrecy);
        for (std::size_t i = 0; i < people; ++i) day.vote(i, truth[i]);
        day.closes();
        CHECK(entries_of(day.b, "ballot").empty());
        // By chance one in thirty is right; the best of two hundred guesses has five or six.
        CHECK(best_guess(day.b, "sealed", "opened", truth) <= 7);

        // Nothing in the log leads from a sealed ballot to an opened one: what stands for the id is not made of it
        // alone.
        std::set<std::string> codes;
        for (const json& one : entries_of(day.b, "opened")) codes.insert(one["code"]);
        CHECK(codes.size() == people);
        for (const std::string& line : day.b.lines()) {
            const json one = json::parse(line);
            for (const auto& [name, value] : one.items())
                if (value.is_string() && name != "code") {
                    CHECK_FALSE(codes.contains(value.get<std::string>()));
                    CHECK_FALSE(codes.contains(code_of(value.get<std::string>())));
                }
        }
        for (std::size_t i = 0; i < people; ++i) {
            CHECK(codes.contains(code_of(id_of(i))));  // each phone finds its own
            for (const std::string& line : day.b.lines()) CHECK(line.find(id_of(i)) == line.npos);
        }
    }
}

TEST_CASE("while a secret vote is open, others are told the same whatever is chosen, at every moment") {
    const auto heard = [](std::size_t shift) {
        secret_vote day;
        const member_id wall = day.b.joins(R"({"type":"hello","role":"stage","key":"stage-key"})");
        const member_id other = day.b.voter();
        day.b.flush();
        day.b.forget();
        std::string all;
        for (std::size_t i = 0; i < people; ++i) {
            day.vote(i, (i * 7 + shift) % people);
            day.b.pass(1100);
            all += day.b.hall.results(true) + day.b.hall.results(false) + std::to_string(day.b.hall.state().last());
        }
        for (const member_id who : {wall, other, day.desk})
            for (const json& frame : day.b.clients[who].got) all += frame.dump() + "\n";
        std::set<std::size_t> lengths;
        for (const json& one : entries_of(day.b, "sealed"))
            lengths.insert(one["sealed"].get_ref<const std::string&>().size());
        CHECK(lengths.size() == 1);
        return all;
    };
    CHECK(heard(0) == heard(11));
}

TEST_CASE(
    "at the close the ballots are opened in the order of their codes, and whoever closes is told when there is a result") {
    secret_vote day;
    for (std::size_t i = 0; i < 12; ++i) day.vote(i, i % 3);
    day.vote(3, 2);  // the same message again is no other ballot
    day.b.casts(day.phones[4], "another-id-of-4", ballot(2));
    day.b.flush();
    CHECK(day.b.kept_keys.size() == 1);
    CHECK(round_in(day.b).ballots_told() == 12);

    day.b.acts(day.desk, "close-1-1", R"("do":"close","item":"priorities")");
    day.b.acts(day.desk, "reveal-11", R"("do":"reveal","item":"priorities")");  // in one breath
    day.b.flush();
    CHECK(day.b.got(day.desk, "refused").empty());
    CHECK(day.b.last(day.desk, "receipt")["id"] == "reveal-11");

    const std::vector<json> opened = entries_of(day.b, "opened");
    REQUIRE(opened.size() == 12);
    for (std::size_t i = 0; i < opened.size(); ++i) {
        CHECK(opened[i]["n"] == i + 1);
        CHECK(opened[i]["at"] == opened[0]["at"]);
        CHECK_FALSE(opened[i].contains("voter"));
        if (i > 0) CHECK(opened[i - 1]["code"] <= opened[i]["code"]);
    }
    const json round = json::parse(day.b.hall.results(false))["items"][0]["rounds"][0];
    CHECK(round["ballots"] == 12);
    CHECK(round["result"]["scores"][choice(0)] == 4);
    CHECK(round["result"]["scores"][choice(1)] == 3);
    CHECK(round["result"]["scores"][choice(2)] == 5);
    CHECK(round["result"]["turnout"]["superseded"] == 1);
    CHECK(round["check"].get<std::string>().size() == 9);
    CHECK(day.b.kept_keys.empty());
    CHECK(day.b.hall.state().last_public() == day.b.hall.state().last());

    // A phone that comes back hears that it voted, and not what.
    const std::string token = day.b.last(day.phones[0], "welcome")["you"]["token"];
    const json mine = day.b.last(
        day.b.joins(R"({"type":"hello","role":"voter","token":")" + token + "\"}"), "welcome")["mine"]["priorities"];
    CHECK(mine["entry"] > 0);
    CHECK_FALSE(mine.contains("ballot"));

    // Sent again after the close, the message has the answer that it had.
    const json before = day.b.last(day.phones[0], "receipt");
    day.vote(0, 0);
    CHECK(day.b.last(day.phones[0], "receipt") == before);
}

TEST_CASE("a crash between the close and the last opened ballot changes nothing, wherever it comes") {
    secret_vote day;
    for (std::size_t i = 0; i < 9; ++i) day.vote(i, i % 4);
    const std::size_t before = day.b.lines().size();
    const auto keys = day.b.kept_keys;
    day.closes();
    const std::vector<std::string> whole = day.b.lines();
    REQUIRE(whole.size() == before + 1 + 9);
    for (std::size_t upto = before; upto <= whole.size(); ++upto) {
        bench again({whole.begin(), whole.begin() + static_cast<std::ptrdiff_t>(upto)}, keys);
        if (upto == before) {
            CHECK(again.hall.idle());
            again.acts(again.facilitator(), "close-1-1", R"("do":"close","item":"priorities","round":1)");
            again.flush();
        }
        if (upto < whole.size()) CHECK_FALSE((upto > before && again.hall.idle()));
        again.pass(200);
        again.flush();
        const vote_round& round = round_in(again);
        CHECK_FALSE(round.is_opening());
        CHECK(round.ballots.size() == 9);
        CHECK(again.kept_keys.empty());
        if (upto == before) continue;  // heads were counted anew
        CHECK(again.lines() == whole);
        CHECK(round.check == round_in(day.b).check);
    }
}

TEST_CASE("ballots that cannot be saved opened are opened when the log can save again") {
    secret_vote day;
    for (std::size_t i = 0; i < 9; ++i) day.vote(i, i);
    day.b.acts(day.desk, "close-1-1", R"("do":"close","item":"priorities")");
    const auto batch = std::exchange(day.b.proposed, {});
    day.b.hall.follow(*day.b.log->append(batch), day.b.now);
    REQUIRE(day.b.proposed.size() == 9);
    day.b.fail();
    CHECK(round_in(day.b).is_opening());
    CHECK(json::parse(day.b.hall.results(true))["items"].empty());
    day.b.pass(1200);
    day.b.flush();
    CHECK_FALSE(round_in(day.b).is_opening());
    CHECK(day.b.last(day.desk, "receipt")["id"] == "close-1-1");
}

TEST_CASE("a secret vote opens once its key is on the disk, and is refused where it cannot be brought there") {
    bench b(plan_of("secret"));
    const member_id desk = b.facilitator();
    b.acts(desk, "open-1-1", R"("do":"open","item":"priorities")");
    b.acts(desk, "count-1-1", R"("do":"countdown","item":"priorities","seconds":60)");
    CHECK(b.proposed.empty());
    REQUIRE(b.keys_asked.size() == 1);
    b.hall.key_kept(std::exchange(b.keys_asked, {}).front().first, false, b.now);
    CHECK(b.last(desk, "refused")["reason"] == "not-open");  // the countdown, which came behind it
    CHECK(b.got(desk, "refused").front()["reason"] == "not-saving");
    CHECK(b.got(desk, "refused").front()["retry"] == true);

    b.acts(desk, "open-1-1", R"("do":"open","item":"priorities")");
    b.flush();
    CHECK(round_in(b).is_sealed);
    CHECK(b.kept_keys.size() == 1);
}

TEST_CASE("a secret vote of fewer than the workshop's limit is never opened, and says why") {
    secret_vote day;
    for (std::size_t i = 0; i < 4; ++i) day.vote(i, i);
    day.closes();
    CHECK(entries_of(day.b, "opened").empty());
    const json round = json::parse(day.b.hall.results(true))["items"][0]["rounds"][0];
    CHECK(round["ballots"] == 4);
    CHECK(round["result"]["decision"] == json{{"is", "withheld"}, {"best", "4"}, {"needed", "5"}});
    CHECK(round["sheet"]["says"][0]["say"] == "withheld");
    CHECK(round["check"].get<std::string>().size() == 9);
    CHECK(day.b.hall.state().find("priorities")->standing() == nullptr);
}

TEST_CASE("whoever the door is locked behind is left out when the ballots are opened, and nobody afterwards") {
    secret_vote day;
    for (std::size_t i = 0; i < 6; ++i) day.vote(i, 0);
    const entry_number since = day.b.hall.state().last() + 1;
    for (std::size_t i = 0; i < 7; ++i) {
        const member_id ghost = day.b.voter();
        day.b.flush();
        day.b.casts(ghost, "ghost-id-" + std::to_string(i), ballot(1));
        day.b.flush();
    }
    CHECK(round_in(day.b).ballots_told() == 13);
    day.b.acts(day.desk, "lock-1-1", R"("do":"lock","since":)" + std::to_string(since));
    day.b.flush();
    CHECK(round_in(day.b).ballots_told() == 6);
    day.closes();
    const json round = json::parse(day.b.hall.results(true))["items"][0]["rounds"][0];
    CHECK(round["result"]["scores"][choice(0)] == 6);
    CHECK(round["result"]["scores"][choice(1)] == 0);
    CHECK(round["excluded"] == 7);
    CHECK(entries_of(day.b, "opened").size() == 6);

    day.b.acts(day.desk, "late-1-1", R"("do":"exclude","item":"priorities","since":)" + std::to_string(since));
    day.b.flush();
    CHECK(day.b.last(day.desk, "refused")["reason"] == "bad-act");
    CHECK(day.b.last(day.desk, "refused")["text"].get<std::string>().find("before a secret vote closes") !=
        std::string::npos);
}

// Hashes of leaves are told to anybody, and of an opened ballot only the 40 bits of its code were unknown.
TEST_CASE("who guesses code and choice of an opened ballot cannot tell by its leaf that they are right") {
    std::set<std::string> salts, leaves;
    for (const int chance : {100, 200}) {
        bench b(plan_of("secret"));
        b.random_calls = static_cast<unsigned char>(chance);  // the same day but for the round's key
        b.open();
        for (std::size_t i = 0; i < 5; ++i) b.casts(b.voter(), id_of(i), ballot(0));
        b.acts(b.facilitator(), "close-1-1", R"("do":"close","item":"priorities")");
        b.flush();
        for (const json& one : entries_of(b, "opened")) {
            salts.insert(one.value("salt", ""));
            leaves.insert(one.value("leaf", ""));
        }
    }
    CHECK(salts.size() == 10);
    CHECK(leaves.size() == 10);
}

// Invented voters who chose no group were counted: no rush was told of them, and no lock left them out.
TEST_CASE("nobody votes in secret without having joined") {
    json agenda = json::parse(plan_of("secret"));
    agenda["groups"] = json::parse(test::plan)["groups"];
    bench b(*canonical(agenda));
    b.open();
    const member_id ghost = b.joins(R"({"type":"hello","role":"voter"})");
    b.casts(ghost, id_of(0), ballot(0));
    b.casts(b.voter(), id_of(1), ballot(1));
    b.flush();
    CHECK(b.last(ghost, "refused")["reason"] == "group-needed");
    CHECK(round_in(b).ballots_told() == 1);
}

// Whoever had a code from the moment of the close was told that any ballots behind it were sound.
TEST_CASE("what speaks for the close of a secret vote does not speak for the ballots that were opened after it") {
    secret_vote day;
    for (std::size_t i = 0; i < 5; ++i) day.vote(i, i);
    day.closes();
    const auto by_code_of = [&](entry_number upto) {
        audit check({{}, {}, {short_code(day.b.hall.state().tree().root(upto))}});
        for (const std::string& line : day.b.lines()) check.add(line);
        return check.finish().is;
    };
    CHECK(by_code_of(day.b.hall.state().last()) == audit_report::verdict::sound);
    CHECK(by_code_of(day.b.hall.state().last() - 5) == audit_report::verdict::unproven);
}

TEST_CASE("ballots under one code are opened in an order that does not tell which came first") {
    secret_vote day;
    for (std::size_t i = 0; i < 6; ++i) day.b.casts(day.phones[i], id_of(0), ballot(5 - i));
    day.closes();
    const auto opened = entries_of(day.b, "opened");
    REQUIRE(opened.size() == 6);
    for (std::size_t i = 0; i < 6; ++i) CHECK(opened[i]["ballot"]["choice"] == choice(i));
}
