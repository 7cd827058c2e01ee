// Files in each format give the right result, or a problem that names the line and the cause.
#include "server/formats/writing.hpp"
#include "tests/formats/counted.hpp"

#include <fstream>

using namespace sawt;
using namespace sawt::test;
using formats::replaced;
using nlohmann::json;

namespace {

std::string sample(const std::string& name) {
    std::ifstream file(std::string(SAWT_SAMPLES) + "/" + name, std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};
}

std::string changed_sample(const std::string& name, const char* from, const std::string& to) {
    REQUIRE(sample(name).find(from) != std::string::npos);
    return replaced(sample(name), from, to);
}

json result_by(const std::string& text, const std::string& method = "") {
    return counted_text(text, "-", {.method = method}).result;
}

}  // namespace

TEST_CASE("a BLT file is counted by Scottish STV without its withdrawn candidates") {
    const json result = result_by(sample("board.blt"));
    CHECK(result["winners"] == json{"1", "3"});
    CHECK(result["quota"] == 4);
    CHECK(result["params"]["variant"] == "scottish");
    CHECK(result["rounds"][0]["votes"] == json{{"1", 5}, {"2", 0}, {"3", 4}});
    CHECK(result["withdrawn"] == json{"4"});
    CHECK(result["option_names"]["3"] == "عيادة");
}

TEST_CASE("the extensions of BLT are read") {
    const json result = result_by(
        "# comment\n3 1 # three\n(a) 1 1=2 - 3 0\n2.5 3 0 # weighted\n2 0\n1 1 1 0\n0\n\"A\" \"B\" \"C\" \"T\"",
        "borda");
    CHECK(result["scores"] == json{{"1", "11/4"}, {"2", "11/4"}, {"3", 5}});
    CHECK(result["turnout"]["empty"] == 2);
    CHECK(result["invalid"] == json::parse(R"([{"reason":"repeated-option","n":1,"at":["line 6"]}])"));
    CHECK(result["option_names"] == json{{"1", "A"}, {"2", "B"}, {"3", "C"}});
}

TEST_CASE("a BLT name may be followed by its party") {
    const auto names_in = [](const std::string& lines) {
        return result_by("2 1\n2 1 0\n1 2 0\n0\n" + lines)["option_names"];
    };
    const json with_party{{"1", "One (Hill Party)"}, {"2", "Two"}};
    CHECK(names_in("\"One\" \"Hill Party\"\n\"Two\" \"\"\n\"Ward\"\n") == with_party);
    CHECK(names_in("\"One\",\"Hill Party\",\n\"Two\" # \"none\"\n\"Ward\"\n") == with_party);
    CHECK(names_in("\"One\" \"Hill Party\"\n\"Two\" \"\"\n") == with_party);
    CHECK(names_in(R"("""One"" ""Hill Party""")"
                   "\nTwo\nWard\n") == with_party);
    CHECK(names_in("One \"Hill Party\"\nTwo \"\"\nWard\n") == with_party);
    CHECK(names_in("\"One \"\"Hill Party\"\"\",\nTwo\nWard\n") == with_party);
    CHECK(names_in("\"One\"\n\"Two\" \"Ward\"\n") == json{{"1", "One"}, {"2", "Two"}});
    CHECK(names_in("\"One \"Bud\" Smith\"\nTwo\nWard\n")["1"] == "One \"Bud\" Smith");
}

TEST_CASE("PrefLib orders keep their ties, in both layouts") {
    const json result = result_by(sample("site.toi"), "schulze");
    CHECK(result["pairwise"]["2"] == json{{"1", 5}, {"3", 3}});
    CHECK(result["winners"] == json{"2"});
    CHECK(result_by("3\n1,Library\n2,Park, north\n3,عيادة\n9,9,3\n4,1,{2,3}\n3,2,3\n2,3,2,1\n", "schulze") == result);
}

TEST_CASE("Pabulib votes are approvals, points or ranks") {
    const json points = result_by(sample("district.pb"));
    CHECK(points["scores"] == json{{"7", 9}, {"8", 6}, {"9", 2}});
    CHECK(points["winners"] == json{"7", "9"});
    CHECK(points["spent"] == "1999/2");
    CHECK(points["option_names"]["7"] == "The \"new\" library; east wing");
    CHECK(result_by(changed_sample("district.pb", "4;8;2", "4;None;None"))["turnout"]["empty"] == 1);
    CHECK(result_by(changed_sample("district.pb", "399.5", "399,5")) == points);
    CHECK(result_by(changed_sample("district.pb", "\n", ";;\n")) == points);
    CHECK(result_by(changed_sample("district.pb", ";", "\t"))["scores"] == points["scores"]);

    CHECK(result_by(changed_sample("district.pb", "cumulative", "approval"))["scores"] ==
        json{{"7", 1}, {"8", 3}, {"9", 2}});
    CHECK(result_by(changed_sample("district.pb", "cumulative", "ordinal"))["scores"] ==
        json{{"7", 3}, {"8", 9}, {"9", 4}});
    CHECK(result_by(changed_sample("district.pb", "cumulative", "ordinal\nmax_length;2"))["scores"] ==
        json{{"7", 2}, {"8", 6}, {"9", 2}});
    CHECK(result_by(changed_sample("district.pb", "greedy", "greedy-no-skip"))["winners"] == json{"7"});
    CHECK(result_by(changed_sample("district.pb", "greedy", "equalshares"))["winners"] == json{"8"});
}

TEST_CASE("ABIF ratings can be counted as scores or as rankings") {
    const json result = result_by(sample("stars.abif"));
    CHECK(result["scores"] == json{{"Lib", 15}, {"Park", 22}, {"Clinic", 8}});
    CHECK(result["winners"] == json{"Lib"});
    CHECK(result_by(sample("stars.abif"), "plurality")["scores"] == json{{"Lib", 3}, {"Park", 2}, {"Clinic", 0}});
    CHECK(result_by("[Library]: L\n2 * L = \"P 2\"\n1: L/1 > [P 2]/0\n4:\n", "approval")["scores"] ==
        json{{"L", 3}, {"P 2", 2}});
}

TEST_CASE("the user's choices replace those of the file") {
    const json result =
        counted_text(sample("board.blt"), "a.BLT", {.params = {{"seats", 1}, {"variant", "wigm"}}}).result;
    CHECK(result["winners"] == json{"1"});
    CHECK(result["params"]["variant"] == "wigm");
    CHECK(problem_in(sample("board.blt"), "-", {.params = {{"seat", 1}}}) ==
        R"(the method "stv" has no parameter "seat")");
    CHECK(counted_text(sample("board.blt"), "a.pb", {.format = "blt"}).result["quota"] == 4);
}

TEST_CASE("a wrong file is refused with its line and the cause") {
    struct fault {
        std::string file;
        const char* from;
        std::string to, problem;
    };
    const std::vector<fault> faults{
        {"board.blt", "4 2\n", "4000000000 2\n",
            "line 1: the number of candidates must be a whole number from 1 to 1000"},
        {"board.blt", "-4", "-5", "line 2: a candidate must be a whole number from 1 to 4"},
        {"board.blt", "-4", "[tie 1 2]", "line 2: options in brackets"},
        {"board.blt", "5 1 2 0", "5 1 2", "line 3: the ballot does not end with 0"},
        {"board.blt", "5 1", "99999999999999999999 1", "line 3: the number of ballots must be"},
        {"board.blt", "5 1", "1000000000000 1", "line 4: a file may have at most 1000000000000 ballots"},
        {"board.blt", "3 3 0", "-3 3 0", "line 4: the number of ballots must be"},
        {"board.blt", "3 3 0", "0\n3 3 0", "line 5: this ballot comes after"},
        {"board.blt", "\n0\n", "\n", "line 6: a line with a single 0 must come before the names"},
        {"board.blt", "\"Market\"\n\"Two of four\"\n", "", "line 9: the file ends after 3 of the 4 names"},
        {"board.blt", "Park", std::string(formats::line_bytes_max, 'x'), "line 8: a line may have at most"},
        {"board.blt", "-4", "# sawt: {}", "line 2: the \"sawt\" record is damaged"},
        {"site.toi", "toi", "toi", "the file does not name a voting method"},
        {"site.toi", "toi", "wmd", "line 2: the data type must be"},
        {"site.toi", "{2,3}", "{2,3", "line 9: a \"{\" has no closing"},
        {"site.toi", "3: 2,3", "3: 2,4", "line 10: the ballot names \"4\""},
        {"site.toi", "NAME 2", "NAME 1", "line 7: \"1\" is declared twice"},
        {"district.pb", "budget;1000", "budget;1,000", "line 6: the budget must be a number"},
        {"district.pb", "greedy", "lottery", "Sawt does not have the rule \"lottery\""},
        {"district.pb", ";cost;", ";price;", "line 10: the column \"cost\" is missing"},
        {"district.pb", "wing\"", "wing", "line 11: a cell begins with a quotation mark that is not closed"},
        {"district.pb", "9,1", "9", "line 16: the vote names 2 projects but has points for 1"},
        {"district.pb", "2;8;2", "2;8;2.5", "line 17: a rating or number of points must be a whole number"},
        {"district.pb", "2;8;2", "2;8;9;2", "line 17: the row has more cells"},
        {"stars.abif", "Lib/5 >", "Lib Park >", "line 6: expected \">\""},
        {"stars.abif", "Lib/5 > Park/4", "Lib >", "line 6: a candidate is missing"},
        {"stars.abif", "Lib/5 > Park/4", "Lib, Park", "line 6: commas do not rank candidates"},
        {"stars.abif", "Lib/5 > Park/4", "Lib > Park", "line 6: the method \"star\" needs ratings"},
        {"stars.abif", "STAR", "approval", "the method \"approval\" needs approvals"},
    };
    for (const fault& one : faults) {
        const std::string problem = problem_in(changed_sample(one.file, one.from, one.to), one.file);
        CHECK(problem.substr(0, one.problem.size()) == one.problem);
    }
}

TEST_CASE("a file that looks incomplete or mistyped is counted with a warning") {
    using texts = std::vector<std::string>;
    for (const char* name : {"board.blt", "district.pb", "stars.abif"})
        CHECK(counted_text(sample(name)).warnings.empty());
    CHECK(counted_text(changed_sample("district.pb", "4;8;2\n", "")).warnings ==
        texts{"num_votes is 4, but the file has 3; it may be incomplete or edited"});
    CHECK(counted_text(replaced(changed_sample("district.pb", ";name", ";name;selected"), "Park", "Park;1")).warnings ==
        texts{R"(the file's column "selected" differs from this count for ["7","8","9"])"});
    CHECK(counted_text(changed_sample("stars.abif", "Clinic/4", "Clinc/4")).warnings ==
        texts{"line 7: \"Clinc\" is not declared, and is counted as a further candidate"});
    CHECK(counted_text(sample("board.blt"), "-", {.method = "irv"}).warnings ==
        texts{"the file's number of seats is ignored by the method \"irv\""});
}
