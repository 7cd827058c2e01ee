// The text from which an outsider counts (server/record/counting-rules.txt) names what the program knows: every method,
// every parameter, and the value it has where none is given. What the rules say is tried in recount/.
#include "tests/catch.hpp"
#include "tests/counting/case_files.hpp"

#include <sawt/agenda.hpp>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <map>
#include <optional>

namespace {

using nlohmann::json;
using namespace sawt;

// Each parameter with its value; nothing where it must be given.
using parameters = std::map<std::string, std::optional<json>>;

const std::string& rules_text() {
    static const std::string text = [] {
        std::ifstream file(SAWT_RULES_TEXT, std::ios::binary);
        return std::string{std::istreambuf_iterator<char>(file), {}};
    }();
    return text;
}

// What stands under a heading, up to the next: two empty lines part them.
std::string section(const std::string& heading) {
    const std::string& text = rules_text();
    const auto at = text.find("\n\n\n" + heading);
    return at == text.npos ? std::string() : text.substr(at + 3, text.find("\n\n\n", at + 3) - at - 3);
}

// Lines such as `  seats = 1     places to fill` and `  min, max      the ends of the scale`.
void read_parameters(const std::string& from, parameters& into) {
    std::istringstream lines(from);
    for (std::string line; std::getline(lines, line);) {
        const auto begin = line.find_first_not_of(' ');
        if (begin == line.npos || begin < 2) continue;
        const std::string label = line.substr(begin, line.find("  ", begin) - begin);
        const auto equals = label.find(" = ");
        std::istringstream names(label.substr(0, equals));
        for (std::string name; std::getline(names >> std::ws, name, ',');)
            into[name] = equals == label.npos ? std::nullopt
                                              : std::optional(json::parse(label.substr(equals + 3), nullptr, false));
    }
}

// The parameters without which there is no rule, as the method's sample agenda has them.
json needed_by(std::string_view method, const item& sample) {
    const json given = json::parse(sample.params);
    json needed = given;
    for (const auto& [name, unused] : given.items()) {
        json less = needed;
        less.erase(name);
        if (std::holds_alternative<std::shared_ptr<const counting_rule>>(make_rule({method, &less, sample.option_ids})))
            needed = less;
    }
    return needed;
}

item sample_of(std::string_view method) {
    const json file = test::read_case(std::string(SAWT_AGENDAS) + "/" + std::string(method) + ".json");
    auto read = read_agenda(file);
    REQUIRE(std::holds_alternative<agenda>(read));
    for (const item& one : std::get<agenda>(read).items)
        if (one.method == method) return one;
    FAIL("no vote by " << method);
    return {};
}

}  // namespace

TEST_CASE("the text of the rules has every method with all its parameters and their defaults") {
    for (const std::string_view method : counting_methods()) {
        const std::string own = section(std::string(method) + ": ");
        INFO(method << ": write its section in server/record/counting-rules.txt");
        REQUIRE(!own.empty());
        parameters told;
        read_parameters(section("COMMON PARAMETERS\n"), told);
        read_parameters(section("BALLOT TYPES\n"), told);
        read_parameters(own, told);
        const json needed = needed_by(method, sample_of(method));
        const json in_force = parameters_in_force(method, &needed);
        for (const auto& [name, value] : in_force.items()) {
            INFO("parameter " << name << ", which is " << value << " where none is given");
            REQUIRE(told.contains(name));
            if (needed.contains(name))
                CHECK_FALSE(told[name]);
            else
                CHECK(told[name] == value);
        }
    }
}

TEST_CASE("the text of the rules reads well in any editor") {
    constexpr std::size_t characters_max = 100;
    std::istringstream lines(rules_text());
    for (std::string line; std::getline(lines, line);) {
        INFO(line);
        CHECK(std::count_if(line.begin(), line.end(), [](char c) { return (c & 0xC0) != 0x80; }) <=
            static_cast<std::ptrdiff_t>(characters_max));
        CHECK(line.find_first_of("\t\r") == line.npos);
        CHECK_FALSE(line.ends_with(' '));
    }
}
