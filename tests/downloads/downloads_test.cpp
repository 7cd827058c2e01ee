#include "server/downloads/progress.hpp"
#include "server/zip/zip_output.hpp"
#include "server/zip/zip_reader.hpp"
#include "server/export/plain_text/csv.hpp"
#include "tests/catch.hpp"
#include "tests/core/running.hpp"
#include "server/export/docx/document.hpp"
#include "server/export/html/strategy_html.hpp"
#include "server/export/xlsx/table_workbook.hpp"
#include "server/export/xlsx/vote_log_workbook.hpp"
#include "server/export/xlsx/workbook.hpp"
#include "server/export/plain_text/read_me.hpp"
#include "server/export/plain_text/recount_notices.hpp"
#include "server/export/pptx/presentation.hpp"

#include <sstream>
#include <utility>

using namespace sawt;

namespace {

std::string bytes_of(const boost::system::result<platform::file>& file) {
    REQUIRE(file.has_value());
    std::string bytes(file->size(), '\0');
    REQUIRE(file->read(bytes.data(), bytes.size(), 0) == bytes.size());
    return bytes;
}

// Read by libarchive, which checks sizes and checksums.
std::string member_of(const std::string& zip, std::string_view name, bool is_seekable = true) {
    std::istringstream from(zip, std::ios::binary);
    std::string content;
    const auto problem = hall::read_zip_member(from, is_seekable, name, [&](std::string_view piece) {
        content.append(piece);
        return true;
    });
    if (problem) FAIL(name << " " << problem->text);
    return content;
}

// What stands between each `before` and the next `after`.
std::vector<std::string> texts_between(const std::string& xml, const std::string& before, const std::string& after) {
    std::vector<std::string> found;
    for (std::size_t at = xml.find(before); at != std::string::npos; at = xml.find(before, at)) {
        at += before.size();
        found.push_back(xml.substr(at, xml.find(after, at) - at));
    }
    return found;
}

using texts = std::vector<std::string>;

std::string value_in(const std::string& sheet, const std::string& cell) {
    return texts_between(texts_between(sheet, "<c r=\"" + cell + "\"", "</c>").at(0), "<v>", "<").at(0);
}

// A closed vote with five ballots, in entries 3 to 7.
struct voted_workshop {
    tests::running workshop;
    exporting::chronicle folded;

    explicit voted_workshop(const std::string& agenda = tests::small_plan) : workshop(agenda) {
        workshop.acts(deed::open, "priorities");
        for (int i = 0; i < 5; ++i) workshop.votes("v" + std::to_string(i), R"({"points":{"a":3}})");
        workshop.acts(deed::close, "priorities");
        for (const std::string& line : workshop.lines) REQUIRE(folded.add(line, leaf_hash(line)));
    }

    std::string workbook(std::uint32_t rows_max = hall::workbook::excel_rows_max) const {
        const exporting::minutes told = exporting::minutes_of(folded);
        const exporting::log_table table(folded, told);
        const exporting::time_zone kathmandu = [](utc_seconds) { return 5 * 3600 + 45 * 60; };
        hall::workbook book(told, table, "en", kathmandu, rows_max);
        for (const std::string& line : workshop.lines) book.add(table.read(line));
        return bytes_of(std::move(book).finish());
    }
};

}  // namespace

TEST_CASE("a ZIP archive reads back whole, from a file and from a pipe") {
    const bool is_large = GENERATE(true, false);
    const bool is_seekable = GENERATE(true, false);
    std::string long_text;
    for (unsigned i = 0; long_text.size() < 300'000; ++i) long_text += std::to_string(i * 2'654'435'761U);
    auto file = platform::file::scratch();
    REQUIRE(file.has_value());
    file->write(long_text);
    REQUIRE(!file->finish());

    hall::zip_output inner({});
    inner.add("inner", long_text);
    const std::string nested = bytes_of(std::move(inner).finish());

    hall::zip_output archive({.modified = 1795507200, .is_large = is_large});
    archive.add("folder/empty", "");
    archive.add("folder/nested", nested);
    archive.add("folder/file", *file);
    const std::string zip = bytes_of(std::move(archive).finish());

    CHECK(member_of(zip, "empty", is_seekable).empty());
    CHECK((member_of(zip, "nested", is_seekable) == nested));
    CHECK((member_of(zip, "file", is_seekable) == long_text));
    CHECK(zip.substr(zip.size() - 22).starts_with("PK\5\6"));  // the end record, without padding after it
}

TEST_CASE("every document prints a notice of a kind that it does not know, and only the annexes have history") {
    using exporting::content::document_kind;
    const voted_workshop voted(R"({"sawt":1,"title":"Day","languages":["en"],
      "groups":[{"id":"tanneries","name":"Tanneries"}],"items":[
      {"id":"priorities","kind":"vote","title":"Priorities","method":"dots","role":"priorities","decides":true,
       "params":{"cap":3,"dots":5,"seats":1},"options":[{"id":"a","text":"A"},{"id":"b","text":"B"}]}]})");
    const auto unknown = [](notice_prominence prominence, const char* text) {
        return notice{"unknown-kind", prominence, "notice_annulled_round", {{"why", quotation{text}}}};
    };
    const std::vector notices{
        unknown(notice_prominence::beside, "BESIDE"), unknown(notice_prominence::details, "DETAIL")};
    exporting::minutes told = exporting::minutes_of(voted.folded);
    REQUIRE(told.strategy.plan.item == "priorities");
    for (exporting::decision& one : told.decisions)
        if (one.plan.id == "priorities") one.notices = notices;
    told.strategy.plan.notices = {{"priorities", {}, notices}};

    const exporting::time_zone utc = [](utc_seconds) { return 0; };
    const exporting::voice in("en", told.plan.languages, false);
    const auto text_of = [](const exporting::ooxml::package& file) {
        std::string all;
        for (const auto& [name, content] : file.parts) all += content;
        return all;
    };
    const auto word_file = [&](document_kind kind) {
        return text_of(exporting::word_document(in, exporting::strategy_of(in, told, kind)));
    };
    const exporting::log_table table(voted.folded, told);
    hall::workbook book(told, table, "en", utc);
    std::string csv, recount;
    for (const std::string& line : voted.workshop.lines) csv += exporting::csv_line(table, line);
    for (const std::string& line : exporting::plain_text::recount_notices(notices, "en")) recount += line;

    const auto check = [](const char* output, const std::string& text, bool has_details) {
        INFO(output);
        CHECK(text.find("BESIDE") != std::string::npos);
        CHECK((text.find("DETAIL") != std::string::npos) == has_details);
    };
    const std::string report = exporting::report_of(told, {"en", "", utc}).html;
    check("report", report, true);
    check("the report's first page", report.substr(0, report.find("</header>")), false);
    check("minutes", word_file(document_kind::minutes), true);
    check("short strategy", word_file(document_kind::strategy), false);
    told.strategy.plan.added.has_content = true;
    check("strategy", word_file(document_kind::strategy), true);
    check("slides", text_of(exporting::results_presentation(in, told)), false);
    check("plan page", exporting::strategy_html(exporting::public_strategy(in, told.strategy, {})), false);
    check("read-me", exporting::read_me(told, utc, false), false);
    check("workbook", member_of(bytes_of(std::move(book).finish()), "sharedStrings.xml"), true);
    check("CSV", csv, true);
    check("recount", recount, true);
}

TEST_CASE("a long vote log continues on further sheets, and the last has the totals") {
    const voted_workshop voted;
    const exporting::minutes told = exporting::minutes_of(voted.folded);
    const exporting::voice in("en", told.plan.languages, false);
    const std::string book = bytes_of(hall::vote_log_excel_file(in, voted.folded, told, 3));
    const auto figures = [&](const char* name) {
        texts found = texts_between(member_of(book, name), "<v>", "</v>");
        std::erase(found, "0");
        return found;
    };
    CHECK(texts_between(member_of(book, "workbook.xml"), "<sheet name=\"", " ") == texts{"1", "1-2"});
    CHECK(figures("sheet1.xml") == texts{"1", "3", "2", "3", "3", "3"});
    CHECK(figures("sheet2.xml") == texts{"4", "3", "5", "3", "15"});
}

TEST_CASE("text stays text on every sheet of a workbook with more sheets than temporary files") {
    constexpr int sheets = 205;
    const std::vector<std::string> languages{"en"};
    hall::table_workbook book(exporting::voice("en", languages, false), "Title", 1795507200);
    for (int i = 1; i <= sheets; ++i) {
        book.begin_sheet(std::to_string(i) + " ???", {20, 20, 20}, 1);
        for (const char* text : {"=1+1", "_x0041_", "a\x01<b>&"}) book.add_text(text, hall::cell_style::text);
        book.end_row();
    }
    const std::string file = bytes_of(book.finish());
    const texts expected{"=1+1", "_x005F_x0041_", "a&lt;b&gt;&amp;"};
    CHECK(texts_between(member_of(file, "sheet1.xml"), "<t>", "</t>") == expected);
    CHECK(texts_between(member_of(file, "sharedStrings.xml"), "<t>", "</t>") == expected);
    CHECK(texts_between(member_of(file, "sheet205.xml"), " t=\"", "\"") == texts(3, "s"));
    CHECK(member_of(file, "workbook.xml").find(">'205 …'!$1:$1<") != std::string::npos);
}

TEST_CASE("the CSV columns and the sheets keep the order of release 0.2.0, so new ones can only be appended") {
    const voted_workshop voted;
    const exporting::log_table table(voted.folded, exporting::minutes_of(voted.folded));
    CHECK(exporting::csv_head(table).substr(3).starts_with(
        "entry,time,event,item,title,round,round status,state,reason,ballot id,voter,name,group,channel,by,choices,"
        "void,verdict,1,2"));
    texts sheets = texts_between(member_of(voted.workbook(), "workbook.xml"), "<sheet name=\"", "\"");
    sheets.resize(6);
    CHECK(sheets == texts{"Decisions", "Results", "Plan", "Turnout by group", "Agenda", "Ballots"});
}

TEST_CASE("ballots that do not fit on one sheet continue on the next, each with its headings and filter") {
    const std::string book = voted_workshop().workbook(4);
    const std::string first = member_of(book, "sheet6.xml"), second = member_of(book, "sheet7.xml");
    CHECK(texts_between(first, "<row r=\"", "\"") == texts{"1", "2", "3", "4"});
    CHECK(texts_between(second, "<row r=\"", "\"") == texts{"1", "2", "3"});
    CHECK(texts_between(second, "customWidth=\"", "\"") == texts(4, "1"));
    CHECK(texts_between(second, " ref=\"", "\"") == texts{"A1:T3", "A1:T3"});
    CHECK(value_in(first, "A4") == "5");
    CHECK(value_in(second, "A2") == "6");
}

TEST_CASE("a workbook names its time zone, has chart values, and has no trace of when it was exported") {
    const std::string book = voted_workshop().workbook();
    CHECK(texts_between(member_of(book, "styles.xml"), "formatCode=\"@", "\"") == texts{"&quot; (UTC+5:45)&quot;"});
    CHECK(value_in(member_of(book, "sheet6.xml"), "B2") == "46350.57291666667");  // 24 November 2026, 13:45
    CHECK(member_of(book, "chart1.xml").find("<c:v>15</c:v>") != std::string::npos);
    CHECK(texts_between(member_of(book, "chart1.xml"), "<c:min val=\"", "\"") == texts{"0"});
    CHECK(texts_between(member_of(book, "core.xml"), "W3CDTF\">", "<") == texts(2, "2026-11-24T08:00:00Z"));
}

TEST_CASE("progress only rises, and stays within a pass that is longer than expected") {
    std::vector<int> reported;
    hall::progress_meter meter([&](int percent) { reported.push_back(percent); });
    meter.step();
    meter.begin_pass(2, 20);
    for (int i = 0; i < 5; ++i) meter.step();
    meter.begin_pass(1000, 22);
    for (int i = 0; i < 1000; ++i) meter.step();
    meter.finish();
    CHECK(reported == std::vector{10, 20, 21, 22, 100});
}

TEST_CASE("an export is listed only while it runs") {
    hall::progress_board board;
    auto running = board.add("a");
    *running = 40;
    CHECK(board.find("a") == 40);
    CHECK(!board.find("b"));
    running.reset();
    CHECK(!board.find("a"));
}
