#include "server/net/url.hpp"
#include "tests/catch.hpp"

using namespace sawt::net;

TEST_CASE("a request's target is taken apart and decoded") {
    auto plain = parse_target("/api/x?key=1&q=%20");
    REQUIRE(plain);
    CHECK(plain->path == "/api/x");
    CHECK(plain->query == "key=1&q=%20");
    CHECK(parse_target("/a%20%C3%A9")->path == "/a é");
    CHECK(parse_target("/a#b?c")->path == "/a");
    CHECK(parse_target("http://h.example:80/x?y")->path == "/x");
    CHECK(parse_target("http://h.example:80/x?y")->authority == "h.example:80");
    CHECK(parse_target("HTTPS://h.example")->path == "/");
    CHECK(parse_target("http://h.example?y")->query == "y");
    for (const char* wrong : {"", "x", "*", "host:443", "/%", "/%4", "/%zz", "/%00", "/%0a", "/a%7f", "http://",
             "http:///x", "http://a@b/", "ftp://h/x"}) {
        CAPTURE(wrong);
        CHECK_FALSE(parse_target(wrong));
    }
}

TEST_CASE("characters that browsers leave unescaped are accepted") {
    const auto parts = parse_target("/a|b[1]/٤٨٢+^?x={1}&y=100%");
    REQUIRE(parts);
    CHECK(parts->path == "/a|b[1]/٤٨٢+^");
    CHECK(parts->query == "x={1}&y=100%");
    CHECK(parse_target("//a//b")->path == "//a//b");
    CHECK(parse_target("http://10.0.0.1.example/a:b")->path == "/a:b");
}

TEST_CASE("form fields are decoded in order") {
    using list = std::vector<std::pair<std::string, std::string>>;
    CHECK(parse_fields("").empty());
    CHECK(parse_fields("b=x+y%2Bz&a=%D8%B5&a=") == list{{"b", "x y+z"}, {"a", "ص"}, {"a", ""}});
    CHECK(parse_fields("&&bare&=v&k==&") == list{{"bare", ""}, {"k", "="}});
    CHECK(parse_fields("t=100%&u=%4&v=%zz#ص [1]") == list{{"t", "100%"}, {"u", "%4"}, {"v", "%zz#ص [1]"}});
    CHECK(parse_fields("a=1&2; b=%3B", ';') == list{{"a", "1&2"}, {" b", ";"}});
}

TEST_CASE("a query value is found wherever it is") {
    CHECK(query_value("x=1&lang=fr&lang=en", "lang") == "fr");
    CHECK(query_value("long=1&number", "number") == "");
    CHECK(query_value("slang=fr", "lang") == std::nullopt);
}

TEST_CASE("every byte survives encoding and decoding") {
    std::string bytes;
    for (int byte = 0; byte < 256; ++byte) bytes += static_cast<char>(byte);
    CHECK(query_value("v=" + percent_encode(bytes), "v") == bytes);
}
