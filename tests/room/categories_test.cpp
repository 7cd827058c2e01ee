#include "tests/room/commands.hpp"

namespace sawt::test::idea_categories {

namespace {

const char* const items = R"([{"id":"swot","kind":"vote","title":"SWOT","method":"words","as":"cards",
  "params":{"max_words":3,"categories":[{"id":"s","name":"S"},{"id":"w","name":"W"},{"id":"t","name":"T"}]}}])";

struct swot : bench {
    swot() : bench(agenda_with(items)) { must_run(*this, desk, {{"do", "open"}, {"item", "swot"}}); }

    json write(int number, const std::vector<std::string>& words, const std::vector<std::string>& categories) {
        return vote(*this, phone(*this, number), "swot", {{"words", words}, {"categories", categories}});
    }
    json result() { return json::parse(hall.results(true))["items"][0]["rounds"][0]["result"]; }
    json run(json members) {
        members["item"] = "swot";
        return command(*this, desk, std::move(members));
    }

    member_id desk = facilitator();
};

}  // namespace

TEST_CASE("an idea is listed under each category it was written in, and counts once per ballot") {
    swot room;
    room.write(1, {"Price", "price!", "Skills"}, {"s", "t", "s"});
    room.write(2, {"PRICE"}, {"t"});
    CHECK(room.result()["categories"] == json::parse(R"({"price":["t","s"],"skills":["s"]})"));
    CHECK(room.result()["scores"]["price"] == 2);
    room.write(1, {"Skills"}, {"w"});
    CHECK(room.result()["categories"] == json::parse(R"({"price":["t"],"skills":["w"]})"));
}

TEST_CASE("a ballot must name a known category for each text") {
    swot room;
    CHECK(room.write(1, {"a", "b"}, {"s"})["reason"] == "invalid-ballot");
    CHECK(room.write(1, {"a"}, {"x"})["reason"] == "invalid-ballot");
    CHECK(vote(room, phone(room, 1), "swot", {{"words", json::array({"a"})}})["reason"] == "invalid-ballot");
    CHECK(vote(room, phone(room, 1), "swot", json::object())["type"] == "receipt");
}

TEST_CASE("moving, sorting and hiding change where ideas are shown, and no check code") {
    swot room;
    room.write(1, {"a", "b", "c"}, {"s", "w", "t"});
    CHECK(room.run({{"do", "categorise"}, {"options", json::array({"C"})}, {"category", "s"}})["type"] == "receipt");
    room.run({{"do", "close"}});
    const std::string check = room.hall.state().find("swot")->now().check;
    room.run(R"({"do":"sort","options":["a","c"],"what":{"topic":"one","new":true,"category":"s"}})"_json);
    CHECK(room.result()["categories"] == json::parse(R"({"a":["s"],"b":["w"],"c":["s"]})"));
    CHECK(room.run(R"({"do":"sort","options":["b"],"what":{"topic":"one"}})"_json)["reason"] == "bad-act");
    room.run({{"do", "categorise"}, {"options", json::array({"c"})}, {"category", "t"}});
    room.run({{"do", "cover"}, {"word", "b"}, {"text", "Off topic"}});
    CHECK(room.result()["categories"] == json::parse(R"({"a":["t"],"c":["t"]})"));
    CHECK(room.run({{"do", "categorise"}, {"options", json::array({"a"})}, {"category", "x"}})["reason"] == "bad-act");
    CHECK(room.run({{"do", "categorise"}, {"options", json::array({"z"})}, {"category", "s"}})["reason"] == "bad-act");
    CHECK(room.hall.state().find("swot")->now().check == check);
}

TEST_CASE("a vote has two to six categories with unique ids and names") {
    const auto path = [](const char* categories) {
        json file = json::parse(items)[0];
        file["params"]["categories"] = json::parse(categories);
        const auto read = read_item(file, {});
        return std::holds_alternative<agenda_problem>(read) ? std::get<agenda_problem>(read).path : std::string{};
    };
    CHECK(path(R"([{"id":"a","name":"A"}])") == "params.categories");
    CHECK(path(R"([1,2,3,4,5,6,7])") == "params.categories");
    CHECK(path(R"([{"id":"a","name":"A"},{"id":"a","name":"B"}])") == "params.categories[1].id");
    CHECK(path(R"([{"id":"a","name":"A"},{"id":"b"}])") == "params.categories[1].name");
    CHECK(path(R"([{"id":"a","name":"A"},{"id":"b c","name":"B"}])") == "params.categories[1].id");
}

}  // namespace sawt::test::idea_categories
