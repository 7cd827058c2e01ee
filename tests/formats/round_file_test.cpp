// An exported round holds exactly the counted ballots, and counts to the same result when it is read back.
#include "server/formats/round_file.hpp"
#include "tests/core/running.hpp"
#include "tests/counting/method_setups.hpp"
#include "tests/counting/random_ballots.hpp"
#include "tests/formats/counted.hpp"
#include "tests/sampling.hpp"

#include <sawt/canonical.hpp>

using namespace sawt;
using namespace sawt::test;
using nlohmann::json;

namespace {

const std::vector<std::string> awkward_ids{"-1", "b", "0", "d_d", "2"};
const std::vector<std::string> awkward_names{
    "=SUM(1;2)", "say \"yes\"; [or] {no}", "two\nlines\n# sawt: {}", "مكتبة # 1, > 2", "VOTES"};

std::string plan_with(std::string_view method, const json& params, const json& more = json::object()) {
    json vote{
        {"id", "priorities"}, {"kind", "vote"}, {"method", method}, {"params", params}, {"title", "\"A\";\n@title"}};
    for (std::size_t i = 0; i < awkward_ids.size(); ++i)
        vote["options"].push_back({{"id", awkward_ids[i]}, {"text", awkward_names[i]}});
    vote.update(more);
    return json{{"sawt", 1}, {"title", "T"}, {"languages", {"en"}}, {"items", {vote}},
        {"settings", {{"group_required", false}}},
        {"groups", {{{"id", "staff"}, {"name", "S"}}, {{"id", "board"}, {"name", "B"}}}}}
        .dump();
}

struct held_vote : tests::running {
    explicit held_vote(const std::string& plan, bool is_sealed = false) : running(plan) {
        REQUIRE(state.find("priorities") != nullptr);
        gathers({{"staff", 6}, {"board", 6}});
        take(deed::open, [&](act& open) { open.sealed = is_sealed; });
    }

    void take(deed what, const std::function<void(act&)>& fill = {}) {
        act done;
        done.what = what;
        if (fill) fill(done);
        done.item = "priorities";
        done.id = "act-" + std::to_string(state.last());
        REQUIRE_FALSE(does(done).refused);
    }
    void close() { take(deed::close); }
    void choose(const std::string& group, int voters, const std::string& option) {
        for (int i = 0; i < voters; ++i) votes(group + std::to_string(i), json{{"choice", option}}.dump(), group);
    }

    json result() const {
        const item_state& vote = *state.find("priorities");
        const round_result counted = state.count(vote, vote.now());
        json told = to_json(counted.total, counted.cast, vote.plan.entitled, vote.plan.option_ids);
        told["turnout"].erase("superseded");
        return told;
    }

    // The file, or why there is none.
    std::string exported(std::string_view format, round_number round = 0) const {
        const auto made = formats::write_round(state, {"priorities", round}, *formats::format_named(format));
        const auto* refusal = std::get_if<formats::export_refusal>(&made);
        return refusal == nullptr ? std::get<formats::written_file>(made).text : "refused: " + refusal->text;
    }
};

json read_back(const std::string& text) {
    json result = counted_text(text).result;
    for (const char* added : {"invalid", "method", "params", "option_names"}) result.erase(added);
    if (result.erase("shifts") > 0) result.erase("rounds");  // a Delphi case always lists its rounds
    return result;
}

std::size_t check_round_trips(std::string_view method, json params, std::uint64_t seed) {
    random_ballots source(method, params, awkward_ids, seed);
    params.update({{"eligible", 40}, {"quorum", "1/4"}});
    held_vote vote(plan_with(method, params));
    for (std::size_t left = source.below(25); left > 0; --left)
        vote.votes(
            "v" + std::to_string(source.below(20)), source.one_in(8) ? "{}" : canonical(source.valid()).value(), "");
    vote.close();
    std::size_t written = 0;
    for (const formats::ballot_format& format : formats::ballot_formats()) {
        const std::string text = vote.exported(format.name);
        if (text.starts_with("refused")) continue;
        INFO(method << " " << params << "\n" << text);
        CHECK(read_back(text) == vote.result());
        ++written;
    }
    return written;
}

}  // namespace

TEST_CASE("every method's round counts to the same result in each format that fits it") {
    const std::set<std::string_view> without_format{
        "number", "pairwise_comparison", "priority_matrix", "sheets", "words"};
    std::uint64_t seed = sampling::seed();
    for (const std::string_view method : counting_methods()) {
        if (without_format.contains(method)) continue;
        std::size_t written = 0;
        for (const method_setup& setup : setups_of(method, awkward_ids))
            for (int i = 0; i < (sampling::is_full() ? 20 : 2); ++i)
                written += check_round_trips(method, setup.params, ++seed);
        INFO(method);
        CHECK(written >= 2);
    }
}

TEST_CASE("a file has hands and last ballots, merged and sorted, and names stay text") {
    held_vote vote(plan_with("plurality", json::object()));
    vote.choose("staff", 3, "-1");
    vote.choose("staff", 2, "b");
    vote.choose("board", 1, "b");
    vote.take(deed::hands, [](act& hands) {
        hands.option = "2";
        hands.count = 7;
    });
    CHECK(vote.exported("blt") == "refused: round 1 is not closed");
    vote.close();
    const std::string text = vote.exported("blt");
    CHECK(text.substr(0, text.find("\n# sawt")) ==
        "5 1\n7 5 0\n3 2 0\n1 1 0\n0\n\"=SUM(1;2)\"\n\"say ”yes”; [or] {no}\"\n\"two lines # sawt: {}\"\n"
        "\"مكتبة # 1, > 2\"\n\"VOTES\"\n\"”A”; @title\"");
    CHECK(counted_text(vote.exported("abif")).result["option_names"]["b"] == "say \"yes\"; (or) {no}");
    CHECK(vote.exported("abif").find("\n=c4:[مكتبة ＃ 1, > 2]\n") != std::string::npos);
    CHECK(vote.exported("pabulib") ==
        R"(refused: pabulib cannot hold the ballots of the method "plurality"; use blt or preflib or abif)");
    CHECK(vote.exported("blt", 2) == "refused: the vote's last round is 1");
    vote.take(deed::round);
    CHECK(vote.exported("blt") == text);
}

TEST_CASE("excluded ballots are left out, and annulled options stay in with a note") {
    held_vote vote(plan_with("plurality", json::object()));
    vote.choose("staff", 2, "b");
    const entry_number since = vote.state.last() + 1;
    vote.choose("board", 1, "2");
    vote.close();
    vote.take(deed::exclude, [&](act& exclusion) {
        exclusion.since = since;
        exclusion.without = {"board0"};
    });
    vote.annuls("priorities", "why", "b");
    const auto read = counted_text(vote.exported("preflib"));
    CHECK(read.result["scores"] == json{{"-1", 0}, {"b", 2}, {"0", 0}, {"d_d", 0}, {"2", 0}});
    CHECK(read.warnings ==
        std::vector<std::string>{"the option \"b\" was annulled; it is counted but cannot be adopted"});
}

TEST_CASE("whole weights multiply ballots, unless they would expose a small group") {
    const auto weighted = [](const json& weight, int board_voters) {
        held_vote vote(plan_with("plurality", {{"group_weights", {{"board", weight}}}}));
        vote.choose("staff", 6, "b");
        vote.choose("board", board_voters, "2");
        vote.close();
        return vote.exported("blt");
    };
    CHECK(weighted(3, 5).starts_with("5 1\n15 5 0\n6 2 0\n0\n"));
    CHECK(weighted(0, 5).starts_with("5 1\n6 2 0\n0\n"));
    CHECK(weighted(3, 1) == "refused: the weights of the ballots would show how a small group voted");
    CHECK(weighted("3/2", 5).starts_with("refused: the format holds whole ballots"));
    CHECK(weighted("1000000000000000000000", 5) == "refused: the group weights are too large");
}

TEST_CASE("a secret round is exported once its ballots are opened, and never if they are withheld") {
    const auto sealed_by = [](int voters) {
        auto vote = std::make_unique<held_vote>(plan_with("plurality", json::object(), {{"secrecy", "secret"}}), true);
        for (int i = 0; i < voters; ++i)
            vote->does(
                ballot_sealed{"once" + std::to_string(i), "priorities", 1, "v" + std::to_string(i), "phone", "AAAA"});
        vote->close();
        return vote;
    };
    CHECK(sealed_by(4)->exported("blt").starts_with("refused: this secret vote had fewer than 5 voters"));
    const auto vote = sealed_by(5);
    for (std::uint64_t place = 1; place <= 5; ++place) {
        CHECK(vote->exported("blt") == "refused: round 1 is not closed");
        vote->does(
            ballot_opened{"priorities", 1, place, "AAAA-0001", place == 1 ? R"({"choice":1})" : R"({"choice":"b"})"});
    }
    CHECK(vote->result()["turnout"]["invalid"] == 1);
    CHECK(read_back(vote->exported("blt")) == vote->result());
}

TEST_CASE("no cell of a Pabulib file is a formula") {
    const json costs{{"-1", "1/8"}, {"b", 1}, {"0", "12.5"}, {"d_d", 0}, {"2", 3}};
    held_vote vote(plan_with("pb_mes", {{"budget", 10}, {"costs", costs}}));
    vote.votes("v", R"({"approve":["-1","2"]})", "");
    vote.close();
    vote.annuls("priorities", "why", "-1");
    const std::string text = vote.exported("pabulib");
    CHECK(text.substr(text.find("PROJECTS")) ==
        "PROJECTS\nproject_id;cost;votes;name\n1;0.125;1;\"'=SUM(1;2)\"\n2;1;0;\"say \"\"yes\"\"; [or] {no}\"\n"
        "3;12.5;0;two lines # sawt: {}\n4;0;0;\"مكتبة # 1, > 2\"\n5;3;1;VOTES\nVOTES\nvoter_id;vote\n1;1,5\n");
    CHECK(text.find("\nrule;equalshares\n") != std::string::npos);
    CHECK(read_back(text) == vote.result());
}
