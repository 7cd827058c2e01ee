#include "tests/catch.hpp"

#include <sawt/canonical.hpp>
#include <sawt/detail/known_readings.hpp>

#include <nlohmann/json.hpp>

using namespace sawt;

TEST_CASE("what a ballot says is the same however many others were read since, and whether it is a ballot or not") {
    const std::vector<std::string> options{"a", "b", "c"};
    const nlohmann::json params{{"dots", 100'000}};
    const auto rule = std::get<std::shared_ptr<const counting_rule>>(make_rule({"dots", &params, options}));
    known_readings known;
    const auto same = [&](const std::string& ballot) {
        const auto says = known.of(*rule, ballot);
        const auto value = parse_json(ballot, {.bytes_max = 64 * 1024, .depth_max = 8});
        const reading expected = value ? rule->read(*value) : reading{standing::invalid, {}, "wrong-shape"};
        return says->is == expected.is && says->says == expected.says && says->reason == expected.reason;
    };
    for (int pass = 0; pass < 2; ++pass)
        for (int n = 0; n < 20'000; ++n) REQUIRE(same(R"({"points":{"a":)" + std::to_string(n) + R"(,"b":1}})"));
    for (const char* ballot : {"", "{}", "{", "[]", R"({"points":{"z":1}})", R"({"points":{"a":100001}})"}) {
        CHECK(same(ballot));
        CHECK(same(ballot));
    }
    CHECK(same(R"({"points":{"a":1},"more":")" + std::string(1000, 'x') + "\"}"));
    known.forget();
    CHECK(same("{}"));
}
