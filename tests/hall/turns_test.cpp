#include "server/api/turns.hpp"
#include "tests/catch.hpp"

#include <stdexcept>

using sawt::hall::turns;

// Many archives that one organiser asked for at once held up the downloads of all workshops.
TEST_CASE("a workshop waits for one download of another, however many that has asked for, and whatever they throw") {
    std::deque<turns::work> thread;
    turns downloads([&](const std::string&, turns::work what) { thread.push_back(std::move(what)); });
    for (int again = 0; again < 2; ++again) {
        std::string made;
        const auto faulty = [&] {
            made += 'a';
            throw std::runtime_error("a fault");
        };
        for (std::size_t i = 0; i <= turns::waiting_max; ++i) REQUIRE(downloads.take("111111", faulty));
        CHECK_FALSE(downloads.take("111111", faulty));
        CHECK(downloads.take("222222", [&] { made += 'b'; }));
        for (; !thread.empty(); thread.pop_front()) {
            try {
                thread.front()();
            } catch (const std::runtime_error&) {  // as the hall does
            }
        }
        CHECK(made == "ab" + std::string(turns::waiting_max, 'a'));
    }
}
