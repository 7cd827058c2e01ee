// What organisers take home says what the wall said: the minutes, from which report and sheets are made, against the
// wall's own view.
#include "server/export/content/minutes.hpp"

#include "server/core/views.hpp"
#include "server/export/content/log_table.hpp"
#include "server/export/content/sheet_text.hpp"
#include "tests/catch.hpp"
#include "tests/core/every_kind.hpp"
#include "server/export/content/notice_text.hpp"

#include <map>
#include <set>

using namespace sawt;
using namespace sawt::exporting;
using nlohmann::json;
using tests::running;

namespace {

// Held once for all cases: two dozen votes take a moment under the sanitizers.
const running& every_kind() {
    static const auto held = [] {
        auto w = std::make_unique<running>(*canonical(tests::agenda_of_every_kind(SAWT_SAMPLE, SAWT_AGENDAS)));
        tests::hold(*w, 7);
        return w;
    }();
    return *held;
}

chronicle chronicle_of(const running& w) {
    chronicle all;
    for (const std::string& line : w.lines) REQUIRE(all.add(line, leaf_hash(line)));
    return all;
}

}  // namespace

TEST_CASE("the minutes of every kind of vote have the numbers of the wall") {
    const minutes told = minutes_of(chronicle_of(every_kind()));
    const json wall = json::parse(core::results_view(
        {every_kind().state, disclosure::audience::everyone}, disclosure::counting_at_once(every_kind().state)));
    std::size_t compared = 0;
    for (const json& item : wall["items"])
        for (const json& round : item["rounds"]) {
            INFO(item["id"] << " " << round["round"]);
            const decision* one = told.of(item["id"].get<std::string>(), round["round"].get<round_number>());
            REQUIRE(one != nullptr);
            json result = one->result;
            // Pages get a committee's approvals in the sheet's lines.
            if (result.contains("approvals"))
                for (const json& line : round.at("sheet").at("lines"))
                    CHECK(line["value"] == result["approvals"][line["id"].get<std::string>()]);
            result.erase("approvals");
            CHECK(result == round["result"]);
            CHECK(one->ballots == round["ballots"]);
            CHECK(one->attendance.of.total == round["voters"]);
            CHECK(round["check"] == one->check);
            CHECK(to_json(one->why) == round["explained"]);
            const json groups = round.value("groups", json::array());
            REQUIRE(one->groups.size() == groups.size());
            for (std::size_t i = 0; i < one->groups.size(); ++i) {
                CHECK(groups[i]["id"] == one->groups[i].id);
                CHECK(one->groups[i].ballots == groups[i]["ballots"]);
                json figures = json::array();
                for (const group_figure& figure : one->groups[i].figures) figures.push_back(to_json(figure));
                CHECK(figures == groups[i].value("figures", json::array()));
            }
            ++compared;
        }
    CHECK(compared == told.decisions.size());
    CHECK(compared == counting_methods().size() + 3);  // two votes of the sample, and a second round of Delphi
}

TEST_CASE("the sheet of a result has the wall's numbers in a row for each option") {
    const minutes told = minutes_of(chronicle_of(every_kind()));
    const voice in("en", {}, false);
    for (const decision& one : told.decisions) {
        INFO(one.plan.id);
        for (const sheet_table& table : one.sheet.tables) {
            std::set<std::string> seen;
            for (const sheet_row& row : table.rows) {
                CHECK(row.cells.size() == table.heads.size());
                const std::size_t number = number_of(one, row.id);
                if (number == 0) continue;
                seen.insert(row.id);
                CHECK(label_of(in, one, row.id) == one.plan.options.at(number - 1).text.in("en"));
            }
            const bool is_histogram = !table.rows.empty() && table.rows.front().id.starts_with("bin:");
            CHECK(seen.size() == (is_histogram ? 0 : one.plan.options.size()));
            for (std::size_t column = 0; column < table.heads.size(); ++column) {
                std::vector<sheet_cell> cells;
                for (const sheet_row& row : table.rows) cells.push_back(row.cells[column]);
                for (const std::string& text : column_texts(in, one, cells)) CHECK(text.find('{') == text.npos);
            }
        }
        if (!traits_of(one.plan.method)->has_shares) continue;
        for (const sheet_row& row : one.sheet.tables.front().rows) {
            const rational score = number_in(one.result["scores"][row.id]).value();
            CHECK(std::get<rational>(row.cells[0]) == score);
            CHECK(std::get<sheet_share>(row.cells[1]).of_one * number_in(one.result["base"]["value"]).value() == score);
        }
    }
}

TEST_CASE("what adds up in the log's table is what the minutes say") {
    const chronicle all = chronicle_of(every_kind());
    const minutes told = minutes_of(all);
    const log_table table(all, told);
    std::map<std::pair<std::string, round_number>, std::uint64_t> ballots;
    std::map<std::string, std::map<std::size_t, rational>> sums;
    for (const std::string& line : every_kind().lines) {
        const log_row row = table.read(line);
        if (row.event != "ballot" || (row.state != "counted" && row.state != "abstained")) continue;
        ++ballots[{row.item, row.round}];
        if (!row.numbers.empty())
            for (std::size_t i = 0; i < row.numbers[0].size(); ++i)
                if (!row.numbers[0][i].empty()) sums[row.item][i] += *parse_rational(row.numbers[0][i]);
    }
    for (const decision& one : told.decisions) {
        INFO(one.plan.id << " " << one.round);
        CHECK(ballots[{one.plan.id, one.round}] == one.ballots);
        const method_traits& traits = *traits_of(one.plan.method);
        const bool adds_up = traits.has_shares || traits.unit == "net_votes" || traits.result == result_form::budget;
        if (!adds_up) continue;
        for (std::size_t i = 0; i < one.plan.option_ids.size(); ++i)
            CHECK(
                sums[one.plan.id][i] == number_in(one.result["scores"].value(one.plan.option_ids[i], json(0))).value());
    }
}

TEST_CASE("no group under the limit is told on its own in what is taken home") {
    const chronicle all = chronicle_of(every_kind());
    const minutes told = minutes_of(all);
    for (const group_cut& cut : told.joined) CHECK((cut.voters == 0 || cut.voters >= told.plan.rules.group_limit));
    for (const decision& one : told.decisions)
        for (const group_cut& cut : one.groups) CHECK((cut.ballots == 0 || cut.ballots >= told.plan.rules.group_limit));
    const log_table table(all, told);
    for (const std::string& line : every_kind().lines) CHECK(table.read(line).group != "importers");
}

TEST_CASE("an open round that is made void was closed by that, and what is void keeps its numbers") {
    running w;
    w.acts(deed::open, "priorities");
    w.votes("v1", R"({"points":{"a":3}})");
    w.annuls("priorities", "guests voted");
    w.annuls("priorities", "withdrawn", "a");
    const minutes told = minutes_of(chronicle_of(w));
    const decision* one = told.of("priorities", 1);
    REQUIRE(one != nullptr);
    REQUIRE(one->closed);
    CHECK(one->closed->entry == 4);
    CHECK(one->is_void());
    CHECK(one->is_void("a"));
    CHECK(!one->is_void("b"));
    CHECK(one->ballots == 1);
    CHECK(number_in(one->result["scores"]["a"]) == rational(3));
}

TEST_CASE("the minutes know when and by whom a round was opened and closed, and what was refused") {
    running w;
    w.acts(deed::open, "priorities");
    w.votes("v1", R"({"points":{"a":3}})");
    w.votes("v1", R"({"points":{"a":5}})");  // over the cap
    w.acts(deed::close, "priorities");
    w.votes("v2", R"({"points":{"a":1}})");  // late
    w.acts(deed::open, "priorities");
    {
        const minutes told = minutes_of(chronicle_of(w));
        CHECK_FALSE(told.decisions[0].closed);
        CHECK(told.decisions[0].opened->entry == 2);
        REQUIRE(told.decisions[0].notices.size() == 1);
        CHECK(told.decisions[0].notices[0].kind == "reopened");
    }
    act ends;
    ends.what = deed::close;
    ends.by = "countdown";
    ends.item = "priorities";
    ends.id = "at-zero";
    w.does(ends);
    const minutes told = minutes_of(chronicle_of(w));
    REQUIRE(told.decisions.size() == 1);
    CHECK(told.decisions[0].closed->by == "countdown");
    CHECK(told.decisions[0].closed->entry == 8);
    CHECK(told.decisions[0].refused == refusals{{"closed", 1}, {"invalid-ballot", 1}});
    CHECK(told.decisions[0].refused_ballots() == 2);
    CHECK(told.decisions[0].ballots == 1);
    CHECK(told.entries == 8);
    CHECK(told.root == to_hex(w.state.root()));
}

TEST_CASE("ballots that were turned away at the door are among the refused, by reason") {
    running w;
    w.acts(deed::open, "priorities");
    w.votes("v1", R"({"points":{"a":5}})");  // over the cap
    act told;
    told.what = deed::refused;
    told.by = "server";
    told.item = "priorities";
    told.round = 1;
    told.turned_away = {{"closed", 3}, {"group-needed", 1}, {"invalid-ballot", 1}};
    REQUIRE_FALSE(w.does(told).refused);
    const minutes all = minutes_of(chronicle_of(w));
    CHECK(refused_text(voice("en", {}, false), all.decisions[0]) == "6 (3 late, 2 invalid, 1 for other reasons)");
}

TEST_CASE("a wording that changed while people voted is told with the old one, the new one and how many had voted") {
    running w;
    w.acts(deed::open, "priorities");
    w.votes("v1", R"({"points":{"a":1}})");
    w.votes("v2", R"({"points":{"a":1}})");
    act amends;
    amends.what = deed::amend;
    amends.item = "priorities";
    amends.option = "b";
    amends.text = local_text{{{"", "B, and more"}}};
    REQUIRE_FALSE(w.does(amends).refused);
    const minutes all = minutes_of(chronicle_of(w));
    const auto details =
        content::notice_texts(voice("en", {}, false), all.decisions[0].notices, notice_prominence::details);
    REQUIRE_FALSE(details.empty());
    CHECK(details.front() == "Edited after 2 people had voted: “\u2068ب\u2069” became “\u2068B, and more\u2069”.");
}

TEST_CASE("the meeting lasts from the first opening to the last close, whatever is edited before or after") {
    constexpr utc_seconds created = 1795507200, hour = 3600, week = hour * 24 * 7;
    chronicle all;
    const auto add = [&](utc_seconds at, event what) {
        const std::string line = to_line({all.state().last() + 1, at, std::move(what)});
        REQUIRE(all.add(line, leaf_hash(line)));
    };
    const auto command = [](deed what, local_text text = {}) {
        act done;
        done.what = what;
        done.item = "priorities";
        done.text = std::move(text);
        return done;
    };
    add(created, workshop_made{"482913", tests::small_plan});
    add(created + week, command(deed::open));
    add(created + week + hour, command(deed::close));
    add(created + 2 * week, command(deed::amend, {{{"ar", "أولويات"}, {"en", "Priorities"}}}));
    const minutes told = minutes_of(all);
    CHECK(told.began == created + week);
    CHECK(told.ended == created + week + hour);
    CHECK(told.until == created + 2 * week);
}
