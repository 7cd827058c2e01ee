#include "tests/catch.hpp"

#include <sawt/detail/first_entries.hpp>

#include <map>
#include <random>
#include <string>

using namespace sawt;

namespace {

once_digest digest(unsigned of) {
    return once_of(ballot_cast{"id-" + std::to_string(of), "priorities", 1, "voter", "", "phone", "{}"});
}

}  // namespace

TEST_CASE("the first entry of a key is found, as long as it was not taken back") {
    std::mt19937 random(7);
    first_entries firsts;
    std::map<unsigned, entry_number> expected;
    std::vector<std::optional<unsigned>> added;  // of entry n at n - 1
    for (int step = 0; step < 20'000; ++step) {
        // It grows to some thousands and shrinks again, by more than one at a time.
        if (!added.empty() && random() % 100 < (step / 4000 % 2 == 0 ? 30 : 60)) {
            if (added.back()) expected.erase(*added.back());
            added.pop_back();
            firsts.take_back();
        } else {
            const auto key = static_cast<unsigned>(random() % 5000);
            const auto known = expected.find(key);
            REQUIRE(
                firsts.find(digest(key)) == (known == expected.end() ? std::nullopt : std::optional(known->second)));
            const bool fresh = known == expected.end() && random() % 10 > 0;
            firsts.add(fresh ? digest(key) : once_digest{});
            added.push_back(fresh ? std::optional(key) : std::nullopt);
            if (fresh) expected[key] = added.size();
        }
        REQUIRE(firsts.size() == added.size());
    }
    for (unsigned key = 0; key < 5000; ++key) {
        const auto known = expected.find(key);
        REQUIRE(firsts.find(digest(key)) == (known == expected.end() ? std::nullopt : std::optional(known->second)));
    }
    CHECK_FALSE(firsts.find({}));
}
