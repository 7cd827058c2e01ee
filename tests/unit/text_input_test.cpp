#include "tests/catch.hpp"

#include <sawt/canonical.hpp>
#include <sawt/text_input.hpp>

#include <nlohmann/json.hpp>

#include <fstream>

namespace {

nlohmann::json text_vectors(const char* kind) {
    std::ifstream file(SAWT_TEXT_INPUT);
    return nlohmann::json::parse(file).at(kind);
}

std::variant<std::string, sawt::text_problem> decode_vector(const nlohmann::json& vector) {
    const auto hex = vector.at("hex").get<std::string>();
    std::string bytes;
    for (std::size_t at = 0; at < hex.size(); at += 2)
        bytes.push_back(static_cast<char>(std::stoi(hex.substr(at, 2), nullptr, 16)));
    return sawt::decode_text(bytes);
}

}  // namespace

TEST_CASE("UTF-8 files with any line ends give the same text") {
    for (const auto& vector : text_vectors("decoded")) {
        INFO(vector.at("name"));
        CHECK(std::get<std::string>(decode_vector(vector)) == vector.at("text").get<std::string>());
    }
}

TEST_CASE("Other encodings are refused with the line and character column") {
    for (const auto& vector : text_vectors("refused")) {
        INFO(vector.at("name"));
        CHECK(std::get<sawt::text_problem>(decode_vector(vector)).text ==
            "is not UTF-8 text (line " + vector.at("line").dump() + ", column " + vector.at("column").dump() +
                "); save it as UTF-8");
    }
}

TEST_CASE("Pasted values lose surrounding spaces and invisible characters") {
    for (const auto& pair : text_vectors("pasted"))
        CHECK(sawt::clean_pasted(pair[0].get<std::string>()) == pair[1].get<std::string>());
}

TEST_CASE("Invisible characters are kept inside texts") {
    const auto read = sawt::parse_json_file("[\"a\\\"\u200f\\\\\",1]");
    CHECK(std::get<nlohmann::json>(read) == nlohmann::json{"a\"\u200f\\", 1});
}

TEST_CASE("An error in JSON has its line, its column in characters, and the parser's message as valid UTF-8") {
    const std::vector<std::pair<std::string, std::string>> cases{
        {"{\"t\":\"ورشة\"،\"n\":1}", "line 1, column 12: character U+060C: syntax error"},
        {"{“t”:1}", "line 1, column 2: character U+201C: syntax error"},
        {"[1,\n\u00a02]", "line 2, column 1: character U+00A0: syntax error"},
        {"[1\u200e]", "line 1, column 3: character U+200E: syntax error"},
        {"{\"t\":1,\n}", "line 2, column 1: syntax error while parsing object key - unexpected '}'"},
        {"[\n1e999]", "line 2, column 5: number overflow"},
        {"{\"t\":[1", "line 1, column 8: syntax error while parsing array - unexpected end of input"},
        {"", "line 1, column 1: syntax error while parsing value - unexpected end of input"},
        {"[\"" + std::string(10'000, 'a'), "line 1, column 10003: syntax error"},
    };
    for (const auto& [typed, expected] : cases) {
        const std::string problem = sawt::parse_problem(typed);
        CHECK(problem.substr(0, expected.size()) == expected);
        CHECK(problem.size() < 400);
        CHECK_NOTHROW(nlohmann::json(problem).dump());
    }
}
