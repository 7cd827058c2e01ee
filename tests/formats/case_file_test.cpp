// A JSON case is parsed in batches. Results and syntax errors must be those of the whole text.
#include "tests/formats/counted.hpp"
#include "tests/sampling.hpp"

#include <sawt/ballot_box.hpp>
#include <sawt/canonical.hpp>

#include <random>

using namespace sawt;
using namespace sawt::test;
using nlohmann::json;

namespace {

// Several batches long, with brackets and quotation marks in its strings, and with voters who vote again.
json long_ballot_list(int shift) {
    json ballots = json::array();
    for (int i = 0; i < 260; ++i)
        ballots.push_back({{"voter", "}],{\"\\" + std::to_string(i % 100) + std::string(1000, 'x')},
            {"scores", {{"A", (i + shift) % 7}, {"B", i % 3}}}});
    return ballots;
}

json long_case(const char* method) {
    return {{"format", "sawt-count-case/1"}, {"method", method}, {"options", {"A", "B"}},
        {"params", {{"min", 0}, {"max", 5}}}, {"ballots", long_ballot_list(0)}};
}

}  // namespace

TEST_CASE("a case counted in batches has the result of the whole") {
    json in_rounds = long_case("delphi");
    in_rounds["rounds"] = {
        {{"ballots", long_ballot_list(1)}}, {{"ballots", json::array()}}, {{"ballots", long_ballot_list(2)}}};
    for (const json& file : {long_case("score"), in_rounds}) {
        const json whole = std::get<json>(count_case(file));
        CHECK_FALSE(whole["invalid"].empty());
        CHECK(counted_text(file.dump()).result == whole);
        CHECK(counted_text(file.dump(1)).result == whole);
    }
}

TEST_CASE("a syntax error in a long case is reported at its true place") {
    constexpr json_limits limits{.bytes_max = formats::file_bytes_max};
    std::mt19937 chance(sampling::seed());
    const std::string text = long_case("score").dump(GENERATE(-1, 1));
    std::vector<std::string> damaged{text.substr(0, text.size() / 2), text + "}", text.substr(0, text.size() - 1)};
    for (const char* insertion : {",", "}", "]", "[", "\"", "x", "{},,"}) {
        const auto at = text.find('{', chance() % (text.size() - 3000));
        damaged.push_back(std::string(text).insert(
            text.rfind(',', at) == std::string::npos ? 1 : text.rfind("\"scores", at + 30), insertion));
    }
    damaged.push_back(std::string(text).insert(text.rfind(']', text.find("\"format\"")), ","));
    for (const std::string& one : damaged) {
        const std::string whole = parse_problem(one, limits);
        REQUIRE_FALSE(whole.empty());
        CHECK(problem_in(one, "-", {.format = "json"}) == "not a case file: " + whole);
    }
}

TEST_CASE("members that a count ignores are reported by their path") {
    const auto warnings = counted_text(R"({"format":"sawt-count-case/1","method":"priority_matrix","options":["A"],
        "title":"known","param":{},"params":{"seat":2,"axes":[{"id":"x","min":0,"max":1,"wieght":2}]},
        "ballots":[{"n":2},{"count":3},{"count":4}]})")
                              .warnings;
    std::vector<std::string> paths;
    paths.reserve(warnings.size());
    for (const std::string& warning : warnings) paths.push_back(warning.substr(0, warning.find(' ')));
    CHECK(paths == std::vector<std::string>{"param", "params.seat", "params.axes[0].wieght", "ballots[1].count"});
}

TEST_CASE("a budget reads points only where the case says so") {
    json file = json::parse(R"({"format":"sawt-count-case/1","method":"pb_greedy","options":["A"],
        "params":{"budget":1,"costs":{"A":1}},"ballots":[{"points":{"A":3}}]})");
    const auto by_approvals = counted_text(file.dump());
    CHECK(by_approvals.result["turnout"]["empty"] == 1);
    CHECK(by_approvals.warnings.size() == 1);
    file["ballot"] = "points";
    const auto by_points = counted_text(file.dump());
    CHECK(by_points.result["scores"]["A"] == 3);
    CHECK(by_points.warnings.empty());
    CHECK_FALSE(takes_parameter("pb_greedy", "ballot"));  // so an agenda that has it is refused
}
