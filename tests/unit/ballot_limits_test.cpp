#include "tests/catch.hpp"

#include <sawt/ballot_limits.hpp>
#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>

using namespace sawt;
using nlohmann::json;

namespace {

item vote(const std::string& method, const json& params, int options = 4, const json& more = json::object()) {
    json file{{"id", "v"}, {"kind", "vote"}, {"title", "V"}, {"method", method}, {"params", params}};
    for (int i = 0; i < options; ++i)
        file["options"].push_back({{"id", "option-" + std::to_string(i)}, {"text", "An option"}});
    file.update(more);
    auto read = read_item(file, {});
    if (const auto* problem = std::get_if<agenda_problem>(&read)) FAIL(problem->path << " " << problem->problem);
    return std::get<item>(std::move(read));
}

std::string wrong(const item& in, const json& ballot) {
    const auto found = misfit_in(in, canonical(ballot).value());
    return found ? std::string(found->reason) + " " + found->path : "";
}

// The largest ballot that a phone makes of four options, and no rule says no to.
json full(const std::string& form) {
    json ballot;
    for (int i = 0; i < 4; ++i) {
        const std::string id = "option-" + std::to_string(i);
        if (form == "approve") ballot[form].push_back(id);
        if (form == "ranking") ballot[form].push_back({id});
        if (form == "points" || form == "scores") ballot[form][id] = 10;
        if (form == "matrix") ballot["scores"][id] = {{"impact", 5}, {"effort", 5}};
        for (int k = 0; k < i && form == "pairs"; ++k)
            ballot[form].push_back({{"winner", id}, {"loser", "option-" + std::to_string(k)}});
        if (form == "words") ballot[form].push_back(std::string(480, 'x'));
    }
    return ballot;
}

}  // namespace

TEST_CASE("the largest ballot that a phone makes fits its vote, and the limit is not far above it") {
    const json scale{{"min", 0}, {"max", 10}};
    const json axes{{"axes", {{{"id", "impact"}, {"min", 1}, {"max", 5}}, {{"id", "effort"}, {"min", 1}, {"max", 5}}}}};
    struct one {
        const char* method;
        json params;
        const char* form;
    };
    for (const one& of : std::vector<one>{{"approval", {}, "approve"}, {"pb_greedy", {{"budget", 3}}, "approve"},
             {"dots", {{"dots", 40}}, "points"}, {"allocation", {{"total", 40}}, "points"},
             {"quadratic", {{"credits", 400}}, "points"}, {"score", scale, "scores"}, {"star", scale, "scores"},
             {"priority_matrix", axes, "matrix"}, {"schulze", {}, "ranking"}, {"pairwise_comparison", {}, "pairs"},
             {"words", {{"max_words", 4}}, "words"}}) {
        INFO(of.method);
        json params = of.params.is_null() ? json::object() : of.params;
        if (of.method == std::string("pb_greedy"))
            for (int i = 0; i < 4; ++i) params["costs"]["option-" + std::to_string(i)] = 1;
        const item in = vote(of.method, params, of.method == std::string("words") ? 0 : 4);
        const json ballot = full(of.form);
        CHECK(in.rule->read(ballot).is != standing::invalid);
        CHECK(wrong(in, ballot).empty());
        const std::size_t bytes = canonical(ballot).value().size();
        CHECK(most_ballot_bytes(in) >= bytes);
        CHECK(most_ballot_bytes(in) <= bytes + 4 * 10 + 30);
    }
}

TEST_CASE("a ballot that says nothing fits every vote, and one with more than its rule reads fits none") {
    const item one = vote("plurality", json::object(), 1, {{"options", {{{"id", "a"}, {"text", "A"}}}}});
    for (const json& blank : {json::object(), json{{"choice", nullptr}}, json{{"choice", "a"}}}) {
        CHECK(wrong(one, blank).empty());
        CHECK(most_ballot_bytes(one) >= canonical(blank).value().size());
    }
    CHECK(wrong(one, {{"choice", "a"}, {"note", "n"}}) == "unknown-member ballot.note");
    CHECK(wrong(one, {{"choice", "a"}, {"choic", "n"}}) == "unknown-member ballot.choic");
    CHECK(wrong(one, {{"choice", "a"}, {" ", "n"}}) == "unknown-member ballot.?");
    CHECK(wrong(one, {{"choice", "a"}, {"", "n"}}) == "unknown-member ballot.?");
    CHECK(wrong(one, {{"choice", "a"}, {"choice ", "n"}}) == "unknown-member ballot.?");

    const item pairs = vote("pairwise_comparison", json::object());
    json ballot = full("pairs");
    ballot["pairs"][2]["why"] = "because";
    CHECK(wrong(pairs, ballot) == "unknown-member ballot[2].why");
    CHECK(wrong(pairs, {{"winner", "option-1"}, {"loser", "option-2"}}).empty());

    const item sheets = vote("sheets", json::object());
    CHECK(wrong(sheets, {{"table", "option-1"}, {"after", 812}, {"sheets", {{{"what", "A \"lab\""}}}}}).empty());
    CHECK(wrong(sheets, {{"table", "option-1"}, {"sheets", {{{"what", "A lab"}, {"who", "We"}}}}}) ==
        "unknown-member ballot[0].who");
}

TEST_CASE("what a rule passes over fills no log: empty ranks, blank answers, repeated words") {
    const item ranking = vote("borda", json::object());
    json empty{{"ranking", json::array()}};
    for (int i = 0; i < 100; ++i) empty["ranking"].push_back(json::array());
    CHECK(ranking.rule->read(empty).is == standing::blank);
    CHECK(wrong(ranking, empty) == "too-long ballot");

    const item sheets = vote("sheets", json::object());
    const json blank{{"table", "option-1"}, {"sheets", {{{"what", std::string(20'000, ' ')}}}}};
    CHECK(sheets.rule->read(blank).is == standing::blank);
    CHECK(wrong(sheets, blank) == "too-long ballot");

    const item words = vote("words", {{"max_words", 3}}, 0);
    CHECK(wrong(words, {{"words", std::vector<std::string>(400, "trust")}}) == "too-long ballot");
    CHECK(wrong(words, {{"words", {std::string(481, 'x')}}}) == "too-long ballot.words");
    const item cards = vote("words", json::object(), 0, {{"as", "cards"}});
    CHECK(wrong(cards, {{"words", {std::string(720, 'x')}}}).empty());
}
