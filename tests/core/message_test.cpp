#include "server/core/message.hpp"
#include "tests/catch.hpp"

using namespace sawt;
using namespace sawt::core;

TEST_CASE("a hello is read with what it has") {
    const auto read =
        read_message(R"({"type":"hello","role":"voter","token":"t","group":"tanneries","lang":"fr","more":1})");
    const auto& says = std::get<hello>(read);
    CHECK(says.as == role::voter);
    CHECK(says.token == "t");
    CHECK(says.group == "tanneries");
    CHECK(says.lang == wanted_language("fr"));
    CHECK(std::get<hello>(read_message(R"({"type":"hello","role":"stage","key":"k"})")).key == "k");
}

TEST_CASE("a cast's ballot becomes canonical") {
    const auto read =
        read_message(R"({"type":"cast","id":"12345678","item":"p","round":1,"ballot":{"points":{"b":2, "a":3}}})");
    CHECK(std::get<cast>(read).ballot == R"({"points":{"a":3,"b":2}})");
}

TEST_CASE("an act carries its members") {
    const auto read =
        read_message(R"({"type":"act","id":"12345678","do":"countdown","item":"p","seconds":90,"then":"close"})");
    const act& what = std::get<act_request>(read).what;
    CHECK(what.what == deed::countdown);
    CHECK(what.seconds == 90u);
    CHECK(what.then == "close");
}

TEST_CASE("what cannot be taken is answered when it has an id, and ends the client when it is no message at all") {
    for (const char* wrong : {R"({"type":"cast","id":"12345678","item":"p","round":1})",
             R"({"type":"cast","id":"12345678","item":"p","round":-1,"ballot":{}})",
             R"({"type":"cast","id":"12345678","item":"p p","round":1,"ballot":{}})",
             R"({"type":"cast","id":"12345678","item":"p","round":1,"ballot":[]})",
             R"({"type":"cast","id":"12345678","item":"p","round":1,"ballot":{"points":{"a":1.5}}})",
             R"({"type":"act","id":"12345678","do":"dance"})", R"({"type":"act","id":"12345678","do":"show","qr":1})",
             R"({"type":"drafts","id":"12345678"})", R"({"type":"dance","id":"12345678"})"}) {
        const auto read = read_message(wrong);
        REQUIRE(std::holds_alternative<bad_message>(read));
        CHECK(std::get<bad_message>(read).id == "12345678");
        CHECK_FALSE(std::get<bad_message>(read).fatal);
        CHECK_FALSE(std::get<bad_message>(read).problem.empty());
    }
    for (const char* fatal : {"", "x", "[]", "null", "{}", R"({"type":1)", "\xff"}) {
        const auto read = read_message(fatal);
        REQUIRE(std::holds_alternative<bad_message>(read));
        CHECK(std::get<bad_message>(read).fatal);
    }
    CHECK(std::get<bad_message>(read_message(R"({"type":"cast","id":"short","item":"p","round":1,"ballot":{}})"))
              .problem.find("8 characters") != std::string::npos);
}

TEST_CASE("a cast by HTTP may bring its group") {
    const auto read = read_posted_cast(R"({"id":"12345678","item":"p","round":1,"ballot":{},"group":"tanneries"})");
    CHECK(std::get<posted_cast>(read).group == "tanneries");
    CHECK(std::get<posted_cast>(read).what.ballot == "{}");
    CHECK(std::holds_alternative<bad_message>(read_posted_cast("[]")));
}

// Plain ballots have a reader of their own. A blank before a text makes it anything but plain, and changes nothing
// else.
TEST_CASE("a message is read as the same whether it is plain or not") {
    const std::vector<std::string> whole{
        R"({"type":"cast","id":"0123456789abcdef","item":"priorities","round":1,"ballot":{"points":{"a":3,"b":2}}})",
        R"({"type":"cast","ballot":{"points":{"b":3,"a":2,"B":0,"10":1,"9":2}},"round":12,"item":"priorities","id":"0123456789abcdef"})",
        R"({"type":"cast","id":"12345678","item":"p","round":4294967295,"ballot":{"ranking":["b",["a","c"]],"more":[[],{},true,false,null,-7,0,""]}})",
        R"({"type":"cast","id":"12345678","item":"p","round":1,"ballot":{"words":["قهوة","a\"b\u0041"]}})",
        R"({"type":"cast","id":"12345678","item":"p","round":1,"ballot":{"a":{"a":{"a":{"a":{"a":{"a":{"a":{"a":1}}}}}}}}})",
        R"({"type":"cast","id":"12345678","item":"p","round":1,"ballot":{"a":123456789012345,"b":9007199254740991,"c":1e3,"d":-0,"e":2.0}})",
    };
    const auto told = [](const message& read) -> std::string {
        if (const auto* c = std::get_if<cast>(&read))
            return "cast " + c->id + " " + c->item + " " + std::to_string(c->round) + " " + c->ballot;
        if (const auto* wrong = std::get_if<bad_message>(&read))
            return "bad " + wrong->id + " " + wrong->problem + (wrong->fatal ? " fatal" : "");
        return "another";
    };
    std::size_t good = 0;
    const auto same = [&](const std::string& text) {
        const std::string plain = told(read_message(text));
        INFO(text);
        REQUIRE(plain == told(read_message(" " + text)));
        good += plain.starts_with("cast");
    };
    for (const std::string& text : whole) {
        same(text);
        REQUIRE(good > 0);
        // Every message with one character gone, twice, or another one in its place.
        for (std::size_t at = 0; at < text.size(); ++at) {
            same(text.substr(0, at));
            same(text.substr(0, at) + text.substr(at + 1));
            for (const char c : std::string_view("\"{}[],:\\0-.e1a \n\x7f\x80")) {
                std::string other = text;
                other[at] = c;
                same(other);
                same(text.substr(0, at) + c + text.substr(at));
            }
        }
        same(text + "}");
    }
    REQUIRE(good > 1000);
}
