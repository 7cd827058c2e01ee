// What the files of the workbook share: the book being written, its formats, and how a cell is filled. workbook.cpp
// makes the book and its ballot sheets, workbook_sheets.cpp what was decided.
#pragma once

#include "server/export/html/report.hpp"
#include "server/export/content/result_chart.hpp"
#include "server/export/xlsx/cell_text.hpp"
#include "server/export/xlsx/excel_file.hpp"
#include "server/export/xlsx/workbook.hpp"

#include <cmath>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sawt::hall {

struct workbook::inside {
    const exporting::minutes& told;
    exporting::voice in;
    const exporting::log_table& table;
    excel_file file{in.text(told.plan.title), told.until};
    lxw_worksheet* ballots = nullptr;  // the last sheet of ballots
    int ballot_sheets = 0;
    lxw_row_t ballot_row = 0;  // the last one written
    lxw_col_t last_ballot_column = 0;
    std::vector<std::pair<lxw_row_t, exporting::result_chart>> charts;  // each with the first row of its data

    lxw_format *head = nullptr, *title = nullptr, *plain = nullptr, *wrapped = nullptr, *strong = nullptr,
               *wrapped_strong = nullptr, *struck = nullptr, *struck_title = nullptr, *number = nullptr,
               *fraction = nullptr, *percent = nullptr, *date = nullptr, *time_head = nullptr, *fine_fraction = nullptr;

    inside(const exporting::minutes& of, const exporting::log_table& rows, std::string_view language,
        std::int64_t utc_offset)
        : told(of),
          in(
              exporting::report_language(told.plan, language), told.plan.languages, told.plan.rules.digits == "arab",
              [utc_offset](utc_seconds) { return utc_offset; }, &told.plan.translations),
          table(rows) {}

    void add_formats();
    lxw_format* format(bool bold, bool wrap, const char* numbers = nullptr);
    lxw_worksheet* with_page_setup(lxw_worksheet* made) const;
    lxw_worksheet* sheet(const std::string& name) { return with_page_setup(file.add_sheet(name)); }
    void heads(lxw_worksheet* on, lxw_row_t row, const std::vector<std::string>& names);
    void text(lxw_worksheet* on, lxw_row_t row, lxw_col_t column, std::string_view what, lxw_format* as = nullptr);
    void value(lxw_worksheet* on, lxw_row_t row, lxw_col_t column, const rational& what) {
        const double rounded = to_double(what);
        worksheet_write_number(on, row, column, rounded, rounded == std::floor(rounded) ? number : fraction);
    }
    void value(lxw_worksheet* on, lxw_row_t row, lxw_col_t column, std::uint64_t what) {
        worksheet_write_number(on, row, column, static_cast<double>(what), number);
    }
    // Of an indicator, with up to four decimals.
    void measurement(lxw_worksheet* on, lxw_row_t row, lxw_col_t column, const std::optional<rational>& what) {
        if (what)
            worksheet_write_number(on, row, column, to_double(*what), denominator(*what) == 1 ? number : fine_fraction);
    }
    void share(lxw_worksheet* on, lxw_row_t row, lxw_col_t column, const rational& of_one) {
        worksheet_write_number(on, row, column, to_double(of_one), percent);
    }
    // As the clock on the wall showed it; nothing for 0.
    void moment(lxw_worksheet* on, lxw_row_t row, lxw_col_t column, utc_seconds at) {
        if (at > 0) worksheet_write_unixtime(on, row, column, in.local(at), date);
    }

    void vote_number(lxw_worksheet* on, lxw_row_t row, const exporting::decision& vote);
    void write_decisions();
    void write_results();
    lxw_row_t write_block(lxw_worksheet* on, lxw_row_t row, const exporting::decision& one, const sheet_table& block);
    // Returns how many rows the chart covers. Its values go to the sheet that write_chart_data adds.
    lxw_row_t add_chart(lxw_worksheet* on, lxw_row_t row, lxw_col_t column, const exporting::decision& one);
    void write_chart_data();
    void write_plan();
    void write_turnout();
    void write_agenda();
    void write_questions();
    void write_timeline();
    // With a row of headings, each with its width.
    lxw_worksheet* list_sheet(exporting::word name, std::initializer_list<std::pair<exporting::word, int>> columns);
    void write_framework(const strategy_plan& plan);
    void write_funding(const strategy_plan& plan);
    void write_readings(const strategy_plan& plan);
    void write_revisions(const strategy_plan& plan);
    void write_progress(lxw_worksheet* on, lxw_row_t row, lxw_col_t column, const plan_project& project);
    void begin_ballot_sheet();
    void write_ballot(const exporting::log_row& row);
    void end_ballot_sheet();
};

}  // namespace sawt::hall
