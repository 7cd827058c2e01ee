#include "server/auth/once_numbers.hpp"
#include "server/core/shown_key.hpp"
#include "tests/catch.hpp"

using namespace sawt::core;

// Computed with Python's hmac: the pages, and whoever else proves a key, must come to the same.
TEST_CASE("a key is shown by HMAC-SHA-256 over number, role and workshop") {
    const std::string asked = asked_of("NUMBER", role::facilitator, "482913");
    CHECK(asked == "NUMBER\nfacilitator\n482913");
    CHECK(answer_to(asked, "facilitator-key") == "FP6dRy9bS9B01xp25LIieo_UhvA9VUbNn1PsGeuEcxA");
    CHECK(veiled(R"({"stage":"http://h/stage/482913#key=abc","و":1})", "facilitator-key", "NUMBER") ==
        "7L4JCzeNcZ+6yN1JKmOGXC0TGNi7KgSJhqxm9/pZdxfqKa1LhyUZbkModUdYsr61");
}

TEST_CASE("a key is shown by itself or by its answer, and nothing shows an empty one") {
    const std::string asked = asked_of("1", role::stage, "482913");
    CHECK(shown_key{"key", "", ""}.is("key"));
    CHECK(shown_key{"", asked, answer_to(asked, "key")}.is("key"));
    CHECK_FALSE(shown_key{"", asked, answer_to(asked, "key")}.is("yek"));
    CHECK_FALSE(shown_key{"", asked_of("2", role::stage, "482913"), answer_to(asked, "key")}.is("key"));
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
