#include "server/export/html/report.hpp"

#include "server/export/html.hpp"
#include "tests/catch.hpp"
#include "tests/core/every_kind.hpp"

#include <algorithm>

using namespace sawt;
using namespace sawt::exporting;
using tests::running;

namespace {

report report_on(const running& w, const std::string& language) {
    chronicle all;
    for (const std::string& line : w.lines) REQUIRE(all.add(line, leaf_hash(line)));
    return report_of(minutes_of(all), {language, {}, {}});
}

std::size_t count_of(const std::string& what, const std::string& in) {
    std::size_t found = 0;
    for (auto at = in.find(what); at != std::string::npos; at = in.find(what, at + 1)) ++found;
    return found;
}

// Every element that is opened is closed, in its order; good enough for what this program writes.
bool is_balanced(const std::string& html) {
    std::vector<std::string> open;
    for (auto at = html.find('<'); at != std::string::npos; at = html.find('<', at + 1)) {
        const auto end = html.find_first_of(" >\n/", at + 1);
        if (html[at + 1] == '/') {
            const std::string name = html.substr(at + 2, html.find('>', at) - at - 2);
            if (open.empty() || open.back() != name) return false;
            open.pop_back();
            continue;
        }
        const std::string name = html.substr(at + 1, end - at - 1);
        const bool is_void =
            name == "meta" || name == "br" || name == "!DOCTYPE" || html[html.find('>', at) - 1] == '/';
        if (!is_void) open.push_back(name);
    }
    return open.empty();
}

}  // namespace

TEST_CASE("a mostly Arabic text runs from right to left, even if its first word is Latin") {
    CHECK(bdi("ISO 9001 شهادة الجودة") == "<bdi dir=\"rtl\">ISO 9001 شهادة الجودة</bdi>");
    CHECK(prose(isolated("ISO شهادة") + isolated("The word صوت")) ==
        "<bdi dir=\"rtl\">ISO شهادة</bdi><bdi>The word صوت</bdi>");
    CHECK(bdi("USD ١٢٠٠٠") == "<bdi>USD ١٢٠٠٠</bdi>");
}

TEST_CASE("the report has a sheet for every round of every kind of vote, in each language of the workshop") {
    running w(*canonical(tests::agenda_of_every_kind(SAWT_SAMPLE, SAWT_AGENDAS)));
    tests::hold(w, 11);
    for (const std::string language : {"ar", "en", "fr"}) {
        INFO(language);
        const std::string html = report_on(w, language).html;
        CHECK(html.find("<html lang=\"" + language + "\" dir=\"" + (language == "ar" ? "rtl" : "ltr") + "\">") !=
            std::string::npos);
        CHECK(count_of("<section class=\"sheet", html) == counting_methods().size() + 3);
        CHECK(is_balanced(html));
        for (const auto& it : w.state.items())
            for (const vote_round& round : it->rounds) CHECK(html.find(round.check) != std::string::npos);
        CHECK(html.find("<script") == std::string::npos);
        CHECK(html.find("style=\"") == std::string::npos);
        CHECK(html.find("http://") == std::string::npos);
        CHECK(html.find("https://") == std::string::npos);
        CHECK(html.find("{a}") == std::string::npos);
    }
}

TEST_CASE("the report's policy allows its own style sheet and nothing else") {
    const report made = report_on(running(), "en");
    const auto from = made.html.find("<style>") + 7;
    const std::string style = made.html.substr(from, made.html.find("</style>") - from);
    CHECK(made.policy.find("style-src 'sha256-" + to_base64(sha256(style)) + "'") != std::string::npos);
    CHECK(made.policy.find("default-src 'none'") != std::string::npos);
    CHECK(made.policy.find("unsafe") == std::string::npos);
}

TEST_CASE("what people wrote stays text in the report") {
    running w(
        R"({"groups":[],"items":[{"id":"priorities","kind":"vote","method":"plurality","options":[{"id":"a","text":"<script>alert(1)</script>"},{"id":"b","text":"\" onload=\"x"}],"params":{},
        "title":"<b>&amp;</b>"}],"languages":["en"],"sawt":1,"title":"</title><img src=x>"})");
    w.acts(deed::open, "priorities");
    w.votes("v1", R"({"choice":"a"})", "");
    w.acts(deed::close, "priorities");
    const std::string html = report_on(w, "en").html;
    CHECK(html.find("<script") == std::string::npos);
    CHECK(html.find("<img") == std::string::npos);
    CHECK(html.find("<b>&amp;</b>") == std::string::npos);
    CHECK(html.find("&lt;script&gt;alert(1)&lt;/script&gt;") != std::string::npos);
    CHECK(is_balanced(html));
    CHECK(escaped("a\x01<\"'&>") == "a&lt;&quot;&#39;&amp;&gt;");
    // One such character made a word processor and a spreadsheet drop all that came after it.
    CHECK(escaped("a\uFFFFb\xEF\xBF\xBE\x9B\xC0\x9B") == "a\uFFFDb\uFFFD\uFFFD\uFFFD\uFFFD");
    CHECK(escaped("أ€\U0001F44D") == "أ€\U0001F44D");
}

TEST_CASE("a report asked for in a language that the workshop does not have comes in its first") {
    CHECK(report_on(running(), "fr").html.find("<html lang=\"ar\" dir=\"rtl\">") != std::string::npos);
    CHECK(report_on(running(), "en").html.find("<html lang=\"en\" dir=\"ltr\">") != std::string::npos);
}

TEST_CASE("a round that is still open is told as such, and an empty one after it changes nothing") {
    running w;
    w.acts(deed::open, "priorities");
    w.votes("v1", R"({"points":{"a":3}})");
    CHECK(report_on(w, "en").html.find("Voting is still open. Figures are as of entry 3.") != std::string::npos);
    w.acts(deed::close, "priorities");
    w.acts(deed::round, "priorities");
    w.acts(deed::open, "priorities");
    w.acts(deed::close, "priorities");
    const std::string html = report_on(w, "en").html;
    CHECK(html.find("<th scope=\"row\">Adopted: <bdi>=أ</bdi>, with a lead of 3 points</th>") != std::string::npos);
    CHECK(html.find("Round 1 of 2") != std::string::npos);
    CHECK(html.find("data-round=\"2\"><h3>Round 2 of 2</h3><p class=\"facts\">No votes counted") != std::string::npos);
    CHECK(is_balanced(html));
}

TEST_CASE("what is void is struck through in the report, with the reason, and stands again when it is restored") {
    running w;
    w.acts(deed::open, "priorities");
    w.votes("v1", R"({"points":{"b":3}})");
    w.acts(deed::close, "priorities");
    CHECK(report_on(w, "en").html.find("<s>") == std::string::npos);
    const auto sheet = [&](const std::string& language) {
        const std::string html = report_on(w, language).html;
        CHECK(is_balanced(html));
        return html.substr(html.find("<section class=\"sheet"));
    };

    w.annuls("priorities", "<withdrawn>", "b");
    std::string html = sheet("en");
    CHECK(html.find("</span> <bdi>أولويات</bdi></h2>") != std::string::npos);
    CHECK(html.find("<s><bdi>ب</bdi></s>") != std::string::npos);
    CHECK(html.find("<s><bdi>=أ</bdi></s>") == std::string::npos);
    CHECK(html.find("data-notice=\"annulled-option\">“<bdi>ب</bdi>” was annulled: <bdi>&lt;withdrawn&gt;</bdi></p>") !=
        std::string::npos);
    CHECK(html.find("data-notice=\"annulled-round\"") == std::string::npos);

    w.annuls("priorities", "guests voted");
    html = sheet("en");
    CHECK(html.find("</span> <s><bdi>أولويات</bdi></s></h2>") != std::string::npos);
    CHECK(html.find("data-notice=\"annulled-round\">This round was annulled: <bdi>guests voted</bdi></p>") !=
        std::string::npos);
    CHECK(html.find("Annulled") != std::string::npos);  // among the facilitator's steps
    CHECK(sheet("ar").find("أُلغيت هذه الجولة: <bdi>guests voted</bdi>") != std::string::npos);
    const std::string report = report_on(w, "en").html;
    CHECK(report.find("This round was annulled: <bdi>guests voted</bdi>") < report.find("</header>"));

    for (const std::optional<std::string>& option : {std::optional<std::string>("b"), std::optional<std::string>()}) {
        act done;
        done.what = deed::restore;
        done.item = "priorities";
        done.id = "restore-" + option.value_or("round");
        done.round = 1;
        done.option = option;
        REQUIRE(!w.does(done).refused);
    }
    html = sheet("en");
    CHECK(html.find("<s>") == std::string::npos);
    CHECK(html.find("data-notice=\"annulled") == std::string::npos);
    CHECK(html.find("guests voted") != std::string::npos);  // the steps keep what once was said
}

TEST_CASE("the first page says of each vote what was decided, or what is missing") {
    struct one {
        const char *method, *params, *options;
        std::vector<std::pair<int, const char*>> ballots;
        const char* says;
    };
    const char* two = R"([{"id":"a","text":"Yes"},{"id":"b","text":"No"}])";
    const char* six =
        R"([{"id":"a","text":"A"},{"id":"b","text":"B"},{"id":"c","text":"C"},{"id":"d","text":"D"},{"id":"e","text":"E"},{"id":"f","text":"F"}])";
    const auto told = GENERATE_COPY(values<one>({
        {"plurality", R"({"majority":"2/3"})", two, {{4, R"({"choice":"a"})"}, {2, R"({"choice":"b"})"}},
            "Rejected. 4 in favour, 2 against. It needed 5 of these votes"},
        {"plurality", R"({"majority":"2/3"})", two, {{5, R"({"choice":"a"})"}, {1, R"({"choice":"b"})"}},
            "Approved. 5 in favour, 1 against"},
        {"plurality", R"({"majority":"2/3"})", six, {{4, R"({"choice":"a"})"}, {2, R"({"choice":"b"})"}},
            "No decision: 5 required, the top option received 4 of 6"},
        {"plurality", R"({"eligible":13,"quorum":"1/2"})", two, {{6, R"({"choice":"a"})"}},
            "Quorum not reached: 6 of 13 voted, 7 required"},
        {"approval", R"({"seats":5})", six, {{2, R"({"approve":["a","b","c","d"]})"}, {1, R"({"approve":["e","f"]})"}},
            "Undecided: <bdi>E</bdi>, <bdi>F</bdi> are tied for one place"},
        {"approval", R"({"seats":5})", six, {{2, R"({"approve":["a","b","c","d"]})"}, {1, R"({"approve":["e","f"]})"}},
            "Adopted: <bdi>A</bdi>, <bdi>B</bdi>, <bdi>C</bdi>, <bdi>D</bdi></th>"},
        {"words", "{}", "", {{2, R"({"words":["leather"]})"}, {1, R"({"words":["shoe"]})"}},
            "<bdi>leather</bdi>, <bdi>shoe</bdi></th>"},
    }));
    const std::string options = *told.options == '\0' ? "" : std::string(R"("options":)") + told.options + ",";
    running w(R"({"groups":[],"items":[{"id":"priorities","kind":"vote","method":")" + std::string(told.method) +
        "\"," + options + R"("params":)" + told.params + R"(,"title":"?"}],"languages":["en"],"sawt":1,"title":"W"})");
    w.acts(deed::open, "priorities");
    int voter = 0;
    for (const auto& [times, ballot] : told.ballots)
        for (int i = 0; i < times; ++i) w.votes("v" + std::to_string(voter++), ballot, "");
    w.acts(deed::close, "priorities");
    const std::string html = report_on(w, "en").html, front = html.substr(0, html.find("</header>"));
    INFO(front.substr(front.find("<table class=\"outcomes\">")));
    CHECK(front.find("<th scope=\"row\">" + std::string(told.says)) != std::string::npos);
    const item_state& vote = *w.state.find("priorities");
    CHECK((front.find(vote.now().check) != std::string::npos) == decides(vote.plan));
}

TEST_CASE("a void winner leaves its place open on the first page, and who is next is told") {
    running w;
    w.acts(deed::open, "priorities");
    w.votes("v1", R"({"points":{"a":1,"b":3}})");
    w.acts(deed::close, "priorities");
    w.annuls("priorities", "withdrawn", "b");
    CHECK(report_on(w, "en").html.find("The place is vacant; next in line: <bdi>=أ</bdi></th>") != std::string::npos);
}

TEST_CASE("a vote on the lines of the board answers none of them") {
    running w(*canonical(tests::agenda_at(SAWT_SAMPLE)));
    const std::string group = w.state.plan().groups.front().id;
    w.acts(deed::open, "weakness");
    w.does(ballot_cast{"id-1", "weakness", 1, "v1", group, "phone", R"({"choice":"design"})"});
    w.acts(deed::close, "weakness");
    const std::string html = report_on(w, "en").html;
    CHECK(html.find("Adopted: <bdi>Weak design and marketing</bdi>") != std::string::npos);
    CHECK(count_of("class=\"answered\"", html) == 0);
}

TEST_CASE("an option that is void answers nothing, nor does one of a void round") {
    running w(*canonical(tests::agenda_at(SAWT_SAMPLE)));
    const auto answered = [&] { return count_of("class=\"answered\"", report_on(w, "en").html); };
    std::string vote, chosen;
    for (const auto& it : w.state.items())
        for (const option& each : it->plan.options)
            if (vote.empty() && !each.answers.empty() && it->plan.method == "dots") {
                vote = it->plan.id;
                chosen = each.id;
            }
    REQUIRE(!vote.empty());
    w.acts(deed::open, vote);
    w.does(ballot_cast{"id-1", vote, 1, "v1", w.state.plan().groups.empty() ? "" : w.state.plan().groups.front().id,
        "phone", R"({"points":{")" + chosen + R"(":1}})"});
    w.acts(deed::close, vote);
    const std::size_t all = answered();
    CHECK(all > 0);
    w.annuls(vote, "withdrawn", chosen);
    CHECK(answered() < all);
    w.annuls(vote, "guests voted");
    CHECK(answered() == 0);
}

TEST_CASE("the appendix names the command that proves the log") {
    for (const char* language : {"ar", "en"})
        CHECK(report_on(running(), language).html.find("sawt verify sawt-482913.jsonl --key KEY") != std::string::npos);
}

TEST_CASE("the appendix has the parameters by which a round was counted, also those that nobody gave") {
    running w;
    w.acts(deed::open, "priorities");
    CHECK(report_on(w, "en").html.find("dots: cap = 3, dots = 5, eligible = null, group_mode = ") != std::string::npos);
}

TEST_CASE("French in the report keeps its spaces before : ; ? ! together") {
    running w(
        R"({"groups":[],"items":[{"id":"priorities","kind":"vote","method":"plurality","options":[{"id":"a","text":"A"},{"id":"b","text":"B"}],"params":{},"title":"T"}],"languages":["fr"],"sawt":1,
        "sample":true,"title":"W"})");
    w.acts(deed::open, "priorities");
    w.votes("v1", R"({"choice":"a"})", "");
    w.acts(deed::close, "priorities");
    w.annuls("priorities", "X");
    w.annuls("priorities", "Y", "a");
    std::string html = report_on(w, "fr").html;
    html.erase(html.find("<style>"), html.find("</style>") - html.find("<style>"));
    for (const char* torn : {" :", " ;", " ?", " !", " »", "« "}) {
        INFO(torn);
        CHECK(html.find(torn) == std::string::npos);
    }
    CHECK(html.find("Option «\u00a0<bdi>A</bdi>\u00a0» annulée\u00a0: <bdi>Y</bdi>") != std::string::npos);
}

TEST_CASE("figures come in the digits of the workshop, and times in the zone of the place") {
    running w(
        R"({"groups":[],"items":[{"id":"priorities","kind":"vote","method":"plurality","options":[{"id":"a","text":"أ"},{"id":"b","text":"ب"}],"params":{},"title":"س"}],"languages":["ar","en"],
        "sawt":1,"settings":{"digits":"arab"},"title":"ورشة"})");
    w.acts(deed::open, "priorities");
    for (int i = 0; i < 12; ++i) w.votes("v" + std::to_string(i), R"({"choice":"a"})", "");
    chronicle all;
    for (const std::string& line : w.lines) REQUIRE(all.add(line, leaf_hash(line)));
    const auto in_hebron = [](utc_seconds) { return std::int64_t{2 * 3600}; };
    const std::string arabic = report_of(minutes_of(all), {"ar", {}, in_hebron}).html;
    CHECK(arabic.find("١٢") != std::string::npos);
    CHECK(arabic.find("١٠٠٪") != std::string::npos);
    const std::string english = report_of(minutes_of(all), {"en", {}, in_hebron}).html;
    CHECK(english.find("2026-11-24 10:00 UTC+2") != std::string::npos);
    CHECK(english.find("10:00–10:00 UTC+2") != std::string::npos);
    for (auto at = english.find("10:00"); at != std::string::npos; at = english.find("10:00", at + 1))
        CHECK((english.substr(at).starts_with("10:00 UTC+2") || english.substr(at).starts_with("10:00–")));
    CHECK(english.find("24 November 2026") != std::string::npos);
    CHECK(arabic.find("٢٤ تشرين الثاني ٢٠٢٦") != std::string::npos);
    CHECK(english.find("<td class=\"num\">12</td>") != std::string::npos);
}
