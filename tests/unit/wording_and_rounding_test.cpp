// What counts as a spelling correction, and percentages that must not mislead.
#include "server/record/state/spelling.hpp"
#include "tests/catch.hpp"

#include <sawt/numbers.hpp>

#include <optional>
#include <string>
#include <vector>

namespace {

std::string rounded_shares(const std::vector<int>& scores, const std::optional<sawt::rational>& threshold = {}) {
    sawt::rational base;
    for (const int score : scores) base += score;
    const std::vector<std::optional<sawt::rational>> exact(scores.begin(), scores.end());
    std::string text;
    for (const sawt::decimal& one : sawt::to_percents(exact, base, threshold))
        text += (text.empty() ? "" : " ") + one.whole + (one.part.empty() ? "" : ".") + one.part;
    return text;
}

}  // namespace

TEST_CASE("a spelling correction changes at most one letter of a word, and no number") {
    CHECK(sawt::differs_only_in_spelling("Build a libary", "build a Library."));
    CHECK(sawt::differs_only_in_spelling("Recieve 50 guests", "Receive 50 guests"));
    CHECK(sawt::differs_only_in_spelling("لافتات ارشاديه", "لافتات إرشادية"));
    CHECK_FALSE(sawt::differs_only_in_spelling("A fee of 6000", "A fee of 60000"));
    CHECK_FALSE(sawt::differs_only_in_spelling("A fee of 5%", "A fee of 5"));
    CHECK_FALSE(sawt::differs_only_in_spelling("Sell now", "Sell not"));
    CHECK_FALSE(sawt::differs_only_in_spelling("It is possible", "It is impossible"));
    CHECK_FALSE(sawt::differs_only_in_spelling("Sell the hall", "Do not sell the hall"));
    CHECK_FALSE(sawt::differs_only_in_spelling("同意出售礼堂", "不同意出售礼堂"));
}

// web/test/unit/percentages.test.js has the same cases.
TEST_CASE("a percentage is not rounded across a majority, or into a tie") {
    const sawt::rational two_thirds(2, 3);
    CHECK(rounded_shares({120, 80}, two_thirds) == "60 40");
    CHECK(rounded_shares({133, 67}, two_thirds) == "66.5 33.5");
    CHECK(rounded_shares({1333, 667}, two_thirds) == "66.65 33.35");
    CHECK(rounded_shares({2, 1}, two_thirds) == "66.7 33.3");
    CHECK(rounded_shares({301, 99}, sawt::rational(3, 4)) == "75.3 24.8");
    CHECK(rounded_shares({251, 249}) == "50.2 49.8");
    CHECK(rounded_shares({10001, 10000}) == "50.002 49.998");
    CHECK(rounded_shares({250, 250}) == "50 50");
}
