#include "server/auth/once_numbers.hpp"
#include "server/core/shown_key.hpp"
#include "tests/catch.hpp"

using namespace sawt::core;

// Computed with Python's hmac.
TEST_CASE("a key proof is an HMAC-SHA-256 in base64url") {
    CHECK(answer_to("NUMBER\nfacilitator\n482913", "facilitator-key") == "FP6dRy9bS9B01xp25LIieo_UhvA9VUbNn1PsGeuEcxA");
}

TEST_CASE("a key is shown by itself or by its answer, and nothing shows an empty one") {
    const std::string asked = "1\nGET\n/metrics";
    CHECK(shown_key{"key", "", ""}.is("key"));
    CHECK(shown_key{"", asked, answer_to(asked, "key")}.is("key"));
    CHECK_FALSE(shown_key{"", asked, answer_to(asked, "key")}.is("yek"));
    CHECK_FALSE(shown_key{"", "2\nGET\n/metrics", answer_to(asked, "key")}.is("key"));
    CHECK_FALSE(shown_key{"key", asked, "wrong"}.is("key"));
    CHECK_FALSE(shown_key{"", "", answer_to("", "key")}.is("key"));
    CHECK_FALSE(shown_key{"", "", ""}.is(""));
    CHECK_FALSE(shown_key{"", asked, answer_to(asked, "")}.is(""));
}

TEST_CASE("a number is good once, for a minute, and only where it was made") {
    once_numbers here("secret"), elsewhere("another secret");
    const std::int64_t now = 1'795'507'200'000;
    const std::string number = here.make({1, 2, 3}, now);
    CHECK(here.is_good(number, now));
    CHECK(here.is_good(number, now + once_numbers::good_ms - 1));
    CHECK_FALSE(here.is_good(number, now + once_numbers::good_ms));
    CHECK_FALSE(elsewhere.is_good(number, now));
    CHECK_FALSE(here.is_good("9" + number, now));
    for (const char* wrong : {"", ".", "..", "1795507200000", "1795507200000.AQID."})
        CHECK_FALSE(here.is_good(wrong, now));
    CHECK(here.use(number, now));
    CHECK_FALSE(here.use(number, now + once_numbers::good_ms - 1));
    CHECK(here.use(here.make({4}, now), now + 2 * once_numbers::good_ms));
}
