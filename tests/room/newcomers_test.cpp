// Voters who are invented for the occasion do not make a small group large enough in the workshop's merge order.
#include "tests/room/bench.hpp"

using namespace sawt;
using nlohmann::json;
using room::member_id;
using test::bench;

namespace {

bool are_designers_apart(const bench& b) {
    const std::vector<std::string> groups{"designers", "tanneries"};
    const std::vector<std::uint64_t> people{5, 12};
    return !b.hall.state().order().together(groups, people).front();
}

}  // namespace

TEST_CASE("newcomers of a minute lift no group of a hall that has gathered, at the first vote or the first lock") {
    bench b;
    std::vector<member_id> phones{b.voter("designers")};
    for (int i = 0; i < 12; ++i) phones.push_back(b.voter());
    b.flush();
    const bool has_gathered = GENERATE(true, false);
    if (has_gathered) b.now += 120'000;
    for (int i = 0; i < 4; ++i) phones.push_back(b.voter("designers"));
    if (GENERATE(true, false)) b.acts(b.facilitator(), "lock-1-1", R"("do":"lock")");
    b.flush();
    b.open();
    for (const member_id phone : phones) b.casts(phone, "ballot-1", R"({"points":{"a":1}})");
    b.flush();
    CHECK(are_designers_apart(b) != has_gathered);
}

// A stranger brought four designers to the only one; the desk saw them come, locked the door, and so made them count.
TEST_CASE("newcomers of a minute lift no group when the door is locked") {
    bench b;
    std::vector<member_id> phones{b.voter("designers")};
    for (int i = 0; i < 12; ++i) phones.push_back(b.voter());
    b.open();
    b.now += 10 * 60'000 + 59'000;
    SECTION("who have just come") {
        for (int i = 0; i < 4; ++i) phones.push_back(b.voter("designers"));
    }
    SECTION("who have just left another group") {
        for (int i = 1; i <= 4; ++i) b.says(phones[i], R"({"type":"hello","role":"voter","group":"designers"})");
    }
    for (const member_id phone : phones) b.casts(phone, "ballot-1", R"({"points":{"a":1}})");
    const auto stand_apart_after = [&](int seconds) {
        b.now += seconds * 1000;
        for (const std::string deed : {"lock", "unlock"}) {
            b.acts(b.facilitator(), deed + std::to_string(b.now), R"("do":")" + deed + '"');
            b.flush();
        }
        return are_designers_apart(b);
    };
    CHECK_FALSE(stand_apart_after(0));
    CHECK_FALSE(stand_apart_after(59));
    CHECK(stand_apart_after(60));
}
