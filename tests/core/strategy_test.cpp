// The strategy on paper: what people read, in each language and each way it is drawn.
#include "server/export/docx/document.hpp"
#include "server/export/html.hpp"
#include "server/export/content/strategy.hpp"
#include "tests/catch.hpp"
#include "tests/core/running.hpp"
#include "server/export/html/strategy_html.hpp"

#include <nlohmann/json.hpp>

using namespace sawt;
using namespace sawt::exporting;

namespace {

constexpr const char* written = R"({"items":[
  {"id":"priorities","kind":"vote","method":"dots","options":[{"id":"lab","text":"Lab <&>"},{"id":"school","text":"Training"}],"params":{"dots":5},"priorities":true,"title":"Priorities"}],
  "languages":["ar","en"],"letterhead":{"host":"A & B","place":{"ar":"الخليل","en":"Hebron"},"signs":["Chair"]},"sawt":1,"title":"A day"})";

strategy told(const char* language, bool with_tables) {
    tests::running w(written);
    w.acts(deed::open, "priorities");
    w.votes("v1", R"({"points":{"lab":3,"school":2}})", "");
    w.acts(deed::close, "priorities");
    if (with_tables) {
        act add;
        add.what = deed::add;
        add.body =
            R"({"id":"tables","kind":"vote","method":"sheets","params":{"costs":[10000,50000],"money":"EUR"},"title":"T","options":[{"id":"1","text":"Lab","from":[{"item":"priorities","options":["lab"]}]}]})";
        REQUIRE_FALSE(w.does(add).refused);
        w.acts(deed::open, "tables");
        w.does(ballot_cast{"id-sheets-1", "tables", 1, "table-1", "", "phone",
            nlohmann::json{{"table", "1"},
                {"sheets",
                    {{{"what", "=1+1 <b> \u202eabc"}, {"by", "2027-02-15"}, {"cost", "b"}, {"with", "Ministry"}}}}}
                .dump()});
        w.acts(deed::close, "tables");
    }
    return strategy_of(voice(language, {}, false), strategy_record_of(w.state, 0), false);
}

std::string whole(const strategy& of) {
    std::string xml;
    for (const auto& [name, content] : word_document(voice("ar", {}, false), of).parts) xml += content;
    return xml;
}

}  // namespace

TEST_CASE("what nobody has said yet is marked, and nothing is invented") {
    const strategy plan = told("en", true);
    REQUIRE(plan.parts.size() >= 3);
    const auto& row = plan.parts.at(1).table.rows.at(0);
    CHECK(row[1].text == "Lab <&>");
    CHECK(row[2].text == "60% of the points");
    CHECK(row[2].beneath == "1 of 1 people gave it points");
    CHECK(row[3].missing);
    CHECK(row[4].beneath == "15 February 2027");
    CHECK(row[5].text == "10,000 to 50,000 EUR");
    CHECK_FALSE(row[5].missing);
    CHECK(told("ar", true).parts.at(1).table.rows.at(0)[4].beneath == "15 شباط 2027");
}

TEST_CASE("a day that stopped after the vote is worth printing") {
    const strategy plan = told("en", false);
    CHECK(plan.parts.at(1).table.rows.size() == 1);
    CHECK(plan.parts.at(2).paragraphs ==
        std::vector<std::string>{"In the vote, 1 of 1 people gave it points (60% of the points)."});
}

TEST_CASE("paper has the letterhead that the agenda gives, and room for those who sign") {
    const strategy plan = told("en", false);
    CHECK(plan.host == "A & B");
    CHECK(plan.held.starts_with("Hebron · "));
    CHECK(plan.signatures == std::vector<std::string>{"Chair"});
    CHECK(strategy_page(voice("en", {}, false), plan, "").html.find("<bdi>A &amp; B</bdi>") != std::string::npos);
    CHECK(whole(plan).find("A &amp; B") != std::string::npos);
}

TEST_CASE("no text of people steers a page or a document") {
    const strategy plan = told("ar", true);
    for (const std::string& drawn : {strategy_page(voice("ar", {}, false), plan, "").html, whole(plan)}) {
        CHECK(drawn.find("<b> ") == std::string::npos);
        CHECK(drawn.find("=1+1 &lt;b&gt; abc") != std::string::npos);
        CHECK(drawn.find("\u202e") == std::string::npos);
    }
}

TEST_CASE("a letter keeps at most six marks in a file") {
    std::string tower = "Z";
    for (int i = 0; i < 60; ++i) tower += "\u0301";
    CHECK(escaped(tower + "x") == tower.substr(0, 13) + "x");
    CHECK(escaped("الجَوْدَة") == "الجَوْدَة");
}

TEST_CASE("a sentence runs as its document does, whatever name it begins with") {
    strategy plan = told("en", false);
    plan.parts = {{"A heading", {}, {}, {isolated("اسم") + " has no project yet."}}};
    std::string xml;
    for (const auto& [name, content] : word_document(voice("en", {}, false), plan).parts) xml += content;
    CHECK(xml.find("\u202b</w:t></w:r><w:r><w:rPr><w:rtl/><w:cs/></w:rPr><w:t xml:space=\"preserve\">اسم<") !=
        std::string::npos);
    CHECK(xml.find("\u202c\u200e has no project yet.") != std::string::npos);
    CHECK(xml.find("<w:bidi/>") == std::string::npos);
}

TEST_CASE("the Word file has headings, heads that repeat, and runs from right to left") {
    const std::string xml = whole(told("ar", true));
    for (const char* part : {"Heading1", "<w:tblHeader/>", "<w:bidiVisual/>", "<w:bidi/>", "<w:cantSplit/>"})
        CHECK(xml.find(part) != std::string::npos);
}
