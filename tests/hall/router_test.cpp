#include "server/api/router.hpp"
#include "tests/catch.hpp"

namespace {

using sawt::hall::http_method;
using sawt::hall::route;
using sawt::hall::route_role;

sawt::net::request request_for(std::string method, std::string path, std::string body = {}) {
    sawt::net::request asked;
    asked.method = std::move(method);
    asked.path = std::move(path);
    asked.body = std::move(body);
    return asked;
}

// "ROW CODE", with "-" for no code; "none" if no row matches.
std::string routed(const std::string& method, const std::string& path) {
    const std::vector<route> table{
        {http_method::get, "/list", route_role::anyone, nullptr},
        {http_method::get, "/plan/CODE", route_role::anyone, nullptr},
        {http_method::post, "/w/CODE/file", route_role::anyone, nullptr},
        {http_method::get, "/w/CODE/file", route_role::anyone, nullptr},
        {http_method::any, "/w/CODE/*", route_role::anyone, nullptr},
    };
    const auto match = sawt::hall::find_route(table, request_for(method, path));
    return match.row == nullptr ? "none" : std::to_string(match.row - table.data()) + " " + match.code.value_or("-");
}

// The status of the refusal (0 for none), and how often the role was checked.
std::pair<unsigned, int> checked(sawt::hall::route_options options, const sawt::net::request& asked, bool has_role) {
    int checks = 0;
    const auto refused =
        sawt::hall::check_request({http_method::post, "/", route_role::admin, nullptr, options}, asked, [&] {
            ++checks;
            return has_role ? std::nullopt : std::optional(sawt::hall::error(401, "wrong-key", asked));
        });
    return {refused ? refused->status : 0, checks};
}

}  // namespace

TEST_CASE("a path matches as a whole, and CODE is six characters unless it comes last") {
    CHECK(routed("GET", "/list") == "0 -");
    CHECK(routed("GET", "/list/") == "none");
    CHECK(routed("GET", "/plan/1234567") == "1 1234567");
    CHECK(routed("GET", "/plan/") == "1 ");
    CHECK(routed("GET", "/plan") == "none");
    CHECK(routed("GET", "/w/123456/f") == "4 123456");
    CHECK(routed("GET", "/w/123456/") == "none");
    CHECK(routed("GET", "/w/12345/file") == "none");
    CHECK(routed("GET", "/w/12") == "none");
}

TEST_CASE("the method chooses among the rows of one path, and a wrong method never reaches the wildcard") {
    CHECK(routed("POST", "/w/123456/file") == "2 123456");
    CHECK(routed("GET", "/w/123456/file") == "3 123456");
    CHECK(routed("HEAD", "/w/123456/file") == "3 123456");
    CHECK(routed("PUT", "/w/123456/file") == "3 123456");
    CHECK(routed("PUT", "/w/123456/other") == "4 123456");
}

TEST_CASE("the role is checked once, and before the method unless the row says otherwise") {
    CHECK(checked({}, request_for("POST", "/"), true) == std::pair(0U, 1));
    CHECK(checked({}, request_for("GET", "/"), true) == std::pair(405U, 1));
    CHECK(checked({}, request_for("GET", "/"), false) == std::pair(401U, 1));
    CHECK(checked({.method_first = true}, request_for("GET", "/"), false) == std::pair(405U, 0));
    CHECK(checked({.method_first = true}, request_for("POST", "/"), false) == std::pair(401U, 1));
}

TEST_CASE("a body over the row's limit is refused after the role") {
    CHECK(checked({.body_bytes_max = 3}, request_for("POST", "/", "abc"), true).first == 0);
    CHECK(checked({.body_bytes_max = 3}, request_for("POST", "/", "abcd"), true).first == 413);
    CHECK(checked({.body_bytes_max = 3}, request_for("POST", "/", "abcd"), false).first == 401);
}
