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

TEST_CASE("UTF-8 and UTF-16 files with any line ends give the same text") {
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

TEST_CASE("Invisible characters are ignored between JSON values and kept inside texts") {
    const auto read = sawt::parse_json_file("[\u200e\"a\\\"\u200f\\\\\"\u00a0,\u200b1]");
    CHECK(std::get<nlohmann::json>(read) == nlohmann::json{"a\"\u200f\\", 1});
}

TEST_CASE("A typing error in JSON is named, with its column in characters") {
    const std::vector<std::pair<std::string, std::string>> cases{
        {"{\"t\":\"ورشة\"،\"n\":1}", "line 1, column 12: write a Latin comma (,) instead of ،"},
        {"{\"t\":\"ورشة”,\n\"n\":1}", "line 1, column 11: write a straight quotation mark (\") instead of ”"},
        {"{\"t\":\"ورشة”,\"n\":1}", "line 1, column 11: write a straight quotation mark (\") instead of ”"},
        {"{“t”:1}", "line 1, column 2: write a straight quotation mark (\") instead of “"},
        {"{'t':1}", "line 1, column 2: write a straight quotation mark (\") instead of '"},
        {"{\"t\":1,\n}", "line 1, column 7: remove this comma before }"},
        {"[1,]", "line 1, column 3: remove this comma before ]"},
        {"{\"t\":\"أ\"\n \"n\":1}", "line 2, column 2: a comma or } is missing before this"},
        {"{\"t\" 1}", "line 1, column 6: a colon (:) is missing before this"},
        {"{\"t\":[1}", "line 1, column 8: ] is missing before this"},
        {"{\"t\":}", "line 1, column 6: a value is missing"},
        {"{\"n\":٣}", "line 1, column 6: write numbers with the digits 0 to 9"},
        {"{ // note\n}", "line 1, column 3: JSON does not allow comments"},
        {"{title:1}", "line 1, column 2: unexpected title; put text in quotation marks"},
        {"[ورشة]", "line 1, column 2: unexpected ورشة; put text in quotation marks"},
        {"[\"a\nb\"]", "line 1, column 2: this text has no closing quotation mark on its line"},
        {"[\"a\tb\"]", "line 1, column 4: a text cannot contain a tab"},
        {"[\"C:\\Users\"]", "line 1, column 5: this escape is not valid"},
        {"{\"t\":[1", "line 1, column 8: the text ends too early"},
        {"{} {}", "line 1, column 4: unexpected text after the end"},
        {" \n", "is empty"},
    };
    for (const auto& [typed, expected] : cases) {
        INFO(typed);
        CHECK(sawt::parse_problem(typed).substr(0, expected.size()) == expected);
    }
}
