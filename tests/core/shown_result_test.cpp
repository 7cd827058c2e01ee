#include "server/disclosure/shown_result.hpp"

#include "tests/catch.hpp"
#include "tests/core/running.hpp"

#include <nlohmann/json.hpp>

#include <functional>
#include <set>

using namespace sawt;
using namespace sawt::disclosure;
using nlohmann::json;

namespace {

std::string plan_of(const std::string& item) {
    return R"({"groups":[{"id":"designers","name":"d"},{"id":"tanneries","name":"t"},{"id":"union","name":"u"}],"items":[{"id":"priorities","kind":"vote","title":"p",)" +
        item + R"(}],"languages":["en"],"sawt":1,"settings":{"group_limit":3},"title":"w"})";
}

shown_result shown_of(const tests::running& w) {
    const item_state& it = *w.state.find("priorities");
    return show(w.state, it, it.now(), w.state.count(it, it.now()));
}

}  // namespace

TEST_CASE("how groups agree is told of groups that are shown on their own, and of no small one") {
    tests::running w(
        plan_of(R"("method":"concordance","options":[{"id":"a","text":"a"},{"id":"b","text":"b"}],"params":{})"));
    w.gathers({{"designers", 4}, {"tanneries", 3}, {"union", 1}});
    w.acts(deed::open, "priorities");
    for (int i = 0; i < 4; ++i) w.votes("d" + std::to_string(i), R"({"ranking":["a","b"]})", "designers");
    for (int i = 0; i < 3; ++i) w.votes("t" + std::to_string(i), R"({"ranking":["b","a"]})", "tanneries");
    CHECK(json::parse(shown_of(w).result)["measures"]["kendall_tau_b"].size() == 1);

    w.votes("u0", R"({"ranking":["b","a"]})",
        "union");  // too few alone: they stand with the next smallest, and neither is named
    const auto shown = shown_of(w);
    CHECK(json::parse(shown.result)["measures"]["kendall_tau_b"] == json::object());
    CHECK(shown.groups.find("|") == std::string::npos);
}

TEST_CASE("of very many words the best are told") {
    tests::running w(plan_of(R"("method":"words","params":{})"));
    w.acts(deed::open, "priorities");
    for (int i = 0; i < 400; ++i)
        w.votes(
            "v" + std::to_string(i), R"({"words":["leather","word )" + std::to_string(i / 2 * (i % 3 > 0)) + R"("]})");
    const json result = json::parse(shown_of(w).result);
    CHECK(result["scores"].size() <= 300);
    CHECK(result["scores"]["leather"] == 400);
    CHECK(result["spellings"].size() == result["scores"].size());
    CHECK(result["turnout"]["counted"] == 400);
}

// Ninety-seven invented voters once wrote three words of 990 letters each, and every phone was sent 3.5 MB a second.
TEST_CASE("whatever voters write, no tally of an open vote is larger than 32 KB") {
    const int letters = GENERATE(3, 40, 480);
    tests::running w(plan_of(R"("method":"words","params":{})"));
    w.acts(deed::open, "priorities");
    const char* groups[] = {"designers", "tanneries", "union"};
    for (int i = 0; i < 300; ++i) {
        std::string words;
        for (int k = 0; k < 3; ++k)
            words += (k == 0 ? "\"" : ",\"") + std::to_string(3 * i + k) + std::string(letters, 'x') + "\"";
        w.votes("v" + std::to_string(i), R"({"words":[)" + words + "]}", groups[i % 3]);
    }
    const auto bytes = [&] {
        const shown_result shown = shown_of(w);
        return shown.result.size() + shown.sheet.size() + shown.groups.size() + shown.explained.size();
    };
    CHECK(bytes() < 32 * 1024);
    CHECK(json::parse(shown_of(w).result)["scores"].size() > 3);
    w.acts(deed::close, "priorities");
    CHECK(json::parse(shown_of(w).result)["scores"].size() > 100);  // for the desk, where ideas are put together
}

TEST_CASE("a result comes with sentences that explain it, in the languages of the workshop") {
    tests::running w;
    w.acts(deed::open, "priorities");
    w.votes("v1", R"({"points":{"a":3}})");
    const json why = json::parse(shown_of(w).explained);
    CHECK_FALSE(why["how"]["ar"].get<std::string>().empty());
    CHECK_FALSE(why["how"]["en"].get<std::string>().empty());
    CHECK_FALSE(why["how"].contains("fr"));
}

TEST_CASE("what grows with the square of the options stays out of large results, and of the groups'") {
    std::string options;
    for (int i = 0; i < 31; ++i)
        options += std::string(i ? "," : "") + R"({"id":"o)" + std::to_string(i) + R"(","text":"t"})";
    for (const bool large : {false, true}) {
        tests::running w(plan_of(R"("method":"schulze","params":{},"options":[)" +
            (large ? options : R"({"id":"o0","text":"a"},{"id":"o1","text":"b"})") + "]"));
        w.acts(deed::open, "priorities");
        for (int i = 0; i < 3; ++i) w.votes("v" + std::to_string(i), R"({"ranking":["o1","o0"]})", "designers");
        const auto shown = shown_of(w);
        CHECK(json::parse(shown.result).contains("paths") == !large);
        CHECK(shown.groups.find("paths") == std::string::npos);
    }
}

TEST_CASE(
    "an outcome is told as one only of a closed round that decided; before, and without a quorum, as what would be") {
    const auto keys_of = [](const shown_result& shown) {
        std::set<std::string> keys;
        const std::function<void(const json&)> read = [&](const json& part) {
            if (part.is_object() && part.contains("say")) keys.insert(part["say"]);
            if (part.is_structured())
                for (const json& inner : part) read(inner);
        };
        read(json::parse(shown.sheet));
        read(json::parse(shown.lines));
        return keys;
    };
    using keys = std::set<std::string>;
    struct kind {
        std::string method, params, ballot;
        keys decided, otherwise;
    };
    const std::string approves = R"({"approve":["a"]})", ranks = R"({"ranking":["a","b"]})";
    const std::vector<kind> kinds{{"irv", "", ranks, {"elected_in", "wins_place"}, {"would_elect", "would_win"}},
        {"stv", R"("seats":1)", ranks, {"elected_in", "wins_place"}, {"would_elect", "would_win"}},
        {"pb_greedy", R"("budget":5,"costs":{"a":3,"b":4})", approves, {"funded_as", "not_funded"},
            {"would_fund", "would_not_fund"}},
        {"seq_phragmen", R"("seats":1)", approves, {"chosen_as", "not_chosen"}, {"would_choose", "would_not_choose"}}};
    for (const auto& [method, params, ballot, decided, otherwise] : kinds)
        for (const bool quorum : {true, false}) {
            INFO(method << (quorum ? "" : ", too few"));
            const std::string eligible = R"("quorum":"1/2","eligible":)" + std::string(quorum ? "3" : "30");
            tests::running w(plan_of(R"("method":")" + method +
                R"(","options":[{"id":"a","text":"a"},{"id":"b","text":"b"}],"params":{)" + params +
                (params.empty() ? "" : ",") + eligible + "}"));
            w.acts(deed::open, "priorities");
            for (int i = 0; i < 3; ++i) w.votes("v" + std::to_string(i), ballot);
            const auto tells = [&](const keys& told, const keys& kept) {
                const keys found = keys_of(shown_of(w));
                for (const std::string& key : told) CHECK(found.count(key) == 1);
                for (const std::string& key : kept) CHECK(found.count(key) == 0);
            };
            tells(otherwise, decided);
            w.acts(deed::close, "priorities");
            quorum ? tells(decided, otherwise) : tells(otherwise, decided);
            tells({}, {"spent_annulled"});
            w.annuls("priorities", "withdrawn", "a");
            CHECK(keys_of(shown_of(w)).count("spent_annulled") == (quorum && method == "pb_greedy" ? 1 : 0));
        }
}

// Twelve importers are of one mind, and so are four groups of two to six people each.
TEST_CASE("whoever outvotes the others by number alone is told what equal voices of all groups would make") {
    std::string groups, options;
    for (const char* id : {"importers", "tanneries", "designers", "union", "funder"})
        groups += std::string(groups.empty() ? "" : ",") + R"({"id":")" + id + R"(","name":")" + id + "\"}";
    const std::string plan = R"({"groups":[)" + groups +
        R"(],"items":[{"id":"priorities","kind":"vote","method":"plurality","title":"t","options":[{"id":"brand","text":"Brand"},{"id":"lab","text":"Lab"}]}],"languages":["en","ar"],"sawt":1,"title":"w"})";
    const auto told = [&](const char* others_choose) {
        tests::running w(plan);
        w.gathers({{"importers", 12}, {"tanneries", 6}, {"designers", 2}, {"union", 2}, {"funder", 1}});
        w.acts(deed::open, "priorities");
        int n = 0;
        const auto vote = [&](const char* group, int many, const char* choice) {
            for (int i = 0; i < many; ++i)
                w.votes("v" + std::to_string(++n), R"({"choice":")" + std::string(choice) + "\"}", group);
        };
        vote("importers", 12, "brand");
        vote("tanneries", 6, others_choose);
        vote("designers", 2, others_choose);
        vote("union", 2, others_choose);
        vote("funder", 1, others_choose);
        const std::string open = shown_of(w).explained;
        CHECK_FALSE(json::parse(open).contains("equal"));
        w.acts(deed::close, "priorities");
        return json::parse(shown_of(w).explained)["equal"]["en"].get<std::string>();
    };
    const std::string combined =
        " Small groups combined: “\u2068designers\u2069”, “\u2068union\u2069” and “\u2068funder\u2069”.";
    CHECK(told("lab") ==
        "If all groups had equal weight, these would come first: \u201c\u2068Lab\u2069\u201d." + combined);
    CHECK(told("brand") == "If all groups had equal weight, first place would not change." + combined);
}

TEST_CASE("no tally for phones grows with what people write, and what is left out is counted") {
    tests::running w(plan_of(R"("method":"words","params":{})"));
    w.acts(deed::open, "priorities");
    for (int i = 0; i < 97; ++i)
        w.votes("v" + std::to_string(i), json{{"words", {std::to_string(i) + std::string(950, 'x')}}}.dump());
    w.acts(deed::close, "priorities");
    const auto shown = shown_of(w);
    CHECK(shown.brief.size() + shown.lines.size() < 32 * 1024);
    const json brief = json::parse(shown.brief);
    CHECK(brief["scores"].size() + brief["untold"].get<std::size_t>() == 97);
    const json on_wall = json::parse(shown.result);
    CHECK(on_wall["scores"].size() + on_wall["untold"].get<std::size_t>() == 97);
    CHECK(on_wall["scores"].size() > 80);
    CHECK(shown.groups.size() < 64 * 1024);
}
