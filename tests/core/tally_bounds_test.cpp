// No list, no number of groups and nothing that tables write makes a tally large.
#include "server/core/views.hpp"

#include "tests/catch.hpp"
#include "tests/core/every_kind.hpp"
#include "tests/sampling.hpp"

using namespace sawt;
using nlohmann::json;

namespace {

json long_list(const std::string& method, int options, std::size_t id_letters) {
    json plan = json::parse(tests::small_plan);
    json& vote = plan["items"][1];
    vote.update({{"method", method}, {"results", "live"}, {"options", json::array()}});
    vote["params"] = tests::agenda_at(SAWT_AGENDAS "/" + method + ".json")["items"][0].value("params", json::object());
    for (int i = 1; i <= options; ++i)
        vote["options"].push_back(
            {{"id", std::string(id_letters, 'o') + std::to_string(i)}, {"text", std::to_string(i)}});
    plan["settings"]["group_limit"] = 1;
    return plan;
}

std::string tally_text(const tests::running& w, core::role who, disclosure::extent to = disclosure::extent::message) {
    return w.tally_for(who, "priorities", to);
}

json whole_of_closed(const tests::running& w) {
    for (const auto who : {core::role::voter, core::role::stage, core::role::facilitator})
        CHECK(tally_text(w, who).size() <= 32 * 1024);
    json told = json::parse(tally_text(w, core::role::stage));
    json whole = json::parse(tally_text(w, core::role::stage, disclosure::extent::document));
    CHECK(told.contains("whole") == (told != whole));
    CHECK(told["whole"] == whole["whole"]);
    return whole;
}

}  // namespace

// The desk was once sent 67 KB ten times a second.
TEST_CASE("no tally of a long list is larger than 32 KB") {
    const std::string methods[] = {"approval", "score", "majority_judgment", "priority_matrix", "borda"};
    const int step = GENERATE(filter([](int each) { return sampling::includes(each, 3); }, range(0, 10)));
    const std::string& method = methods[step / 2];
    const std::size_t id_letters = step % 2 == 0 ? 0 : 61;
    CAPTURE(method, id_letters);
    tests::running w(long_list(method, options_max, id_letters).dump());
    REQUIRE_FALSE(w.acts(deed::open, "priorities").refused);
    const item& vote = w.state.find("priorities")->plan;
    test::random_ballots ballots(method, json::parse(vote.params), vote.option_ids, 1);
    for (const char* group : {"designers", "tanneries", "importers"})
        REQUIRE_FALSE(w.votes(group, ballots.valid().dump(), group).refused);
    for (const auto who : {core::role::stage, core::role::facilitator}) {
        const std::string tally = tally_text(w, who);
        CHECK(tally.size() <= 32 * 1024);
        if (id_letters == 0) CHECK(json::parse(tally)["result"]["scores"].size() == options_max);
    }
    w.acts(deed::close, "priorities");
    CHECK(whole_of_closed(w)["groups"].size() == 3);
}

TEST_CASE("of forty tables that write all they may, a tally has the beginnings") {
    json plan = long_list("sheets", 40, 0);
    plan["items"][1]["params"] = {{"each", 3}};
    plan["items"][1].erase("results");
    tests::running w(plan.dump());
    w.acts(deed::open, "priorities");
    std::string text = "x";
    for (int i = 0; i < 200; ++i) text += "ص";
    const json project{{"what", text}, {"lead", text}, {"step", text}, {"by", "2027-01"}};
    for (int i = 1; i <= 40; ++i) {
        const json ballot{{"table", std::to_string(i)}, {"after", 0}, {"sheets", {project, project, project}}};
        REQUIRE_FALSE(w.votes(voter_of_table(std::to_string(i)), ballot.dump(), "").refused);
    }
    const std::string open = tally_text(w, core::role::stage);
    CHECK(open.size() <= 32 * 1024);
    json last = json::parse(open)["result"]["sheets"]["40-3"];
    CHECK(last["by"] == "2027-01");
    CHECK(last["what"].get<std::string>().ends_with("ص…"));
    w.acts(deed::close, "priorities");
    w.acts(deed::reveal, "priorities");
    CHECK(whole_of_closed(w)["result"]["sheets"]["40-3"] == project);
}
