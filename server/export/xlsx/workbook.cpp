#include "server/export/xlsx/workbook.hpp"

#include "server/export/words.hpp"
#include "server/export/xlsx/workbook_inside.hpp"
#include "server/export/content/strategy.hpp"

#include <array>
#include <cstdlib>

namespace sawt::hall {

namespace {

using namespace exporting;

constexpr lxw_color_t colour_of_act = 0x0B5D66, colour_of_heads = 0x55606B, colour_of_lines = 0xD8D2C6;

// One offset serves the whole workbook, so that a heading can name it: the one in force when voting began.
std::int64_t workbook_offset(const minutes& told, const time_zone& zone) {
    return zone ? zone(told.strategy.held > 0 ? told.strategy.held : told.until) : 0;
}

}  // namespace

void workbook::inside::add_formats() {
    head = format(true, true);
    // The format shows the zone after the heading, so that programs still find the column by its name.
    time_head = format(true, true, ("@\" (" + in.zone(told.until) + ")\"").c_str());
    for (lxw_format* each : {head, time_head}) {
        format_set_font_color(each, colour_of_heads);
        format_set_bottom(each, LXW_BORDER_THIN);
        format_set_bottom_color(each, colour_of_lines);
    }
    title = format(true, false);
    format_set_font_color(title, colour_of_act);
    format_set_font_size(title, 13);
    plain = format(false, false);
    wrapped = format(false, true);
    strong = format(true, false);
    wrapped_strong = format(true, true);
    struck = format(false, true);
    format_set_font_strikeout(struck);
    struck_title = format(true, false);
    format_set_font_size(struck_title, 13);
    format_set_font_strikeout(struck_title);
    number = format(false, false, "#,##0");
    fraction = format(false, false, "#,##0.0#");
    fine_fraction = format(false, false, "#,##0.0###");
    percent = format(false, false, "0.0%");
    date = format(false, false, "yyyy-mm-dd hh:mm");
}

lxw_format* workbook::inside::format(bool bold, bool wrap, const char* numbers) {
    lxw_format* made = workbook_add_format(file.book());
    if (bold) format_set_bold(made);
    if (wrap) format_set_text_wrap(made);
    if (numbers != nullptr) format_set_num_format(made, numbers);
    format_set_align(made, LXW_ALIGN_VERTICAL_TOP);
    if (in.is_right_to_left() && in.is_wording_right_to_left()) format_set_reading_order(made, 2);
    return made;
}

lxw_worksheet* workbook::inside::with_page_setup(lxw_worksheet* made) const {
    if (in.is_right_to_left()) worksheet_right_to_left(made);
    worksheet_set_landscape(made);
    worksheet_set_paper(made, 9);  // A4
    worksheet_fit_to_pages(made, 1, 0);
    return made;
}

void workbook::inside::text(lxw_worksheet* on, lxw_row_t row, lxw_col_t column, std::string_view what, lxw_format* as) {
    if (!what.empty()) worksheet_write_string(on, row, column, cell_text(what).c_str(), as == nullptr ? plain : as);
}

void workbook::inside::heads(lxw_worksheet* on, lxw_row_t row, const std::vector<std::string>& names) {
    for (std::size_t i = 0; i < names.size(); ++i) text(on, row, static_cast<lxw_col_t>(i), names[i], head);
}

// The columns of the CSV, in its order and in the reader's words.
void workbook::inside::begin_ballot_sheet() {
    std::string name(in(words::ballots));
    if (++ballot_sheets > 1) name += " " + std::to_string(ballot_sheets);
    ballots = with_page_setup(file.add_streamed_sheet(name));
    ballot_row = 0;
    worksheet_freeze_panes(ballots, 1, 0);
    worksheet_set_column(ballots, 0, 0, 9, nullptr);
    worksheet_set_column(ballots, 1, 1, 17, nullptr);
    worksheet_set_column(ballots, 4, 4, 30, nullptr);
    worksheet_set_column(ballots, 14, 15, 40, nullptr);
    constexpr std::array<word, log_table::columns.size()> columns{words::entry, words::time, words::what,
        words::item_id, words::question, words::round_column, words::round_status, words::state, words::reason,
        words::ballot_id, words::voter, words::voter_name, words::group, words::channel, words::who, words::choices,
        words::void_column, words::decided};
    std::vector<std::string> names;
    for (const word& each : columns) names.emplace_back(in(each));
    for (std::string& each : table.option_columns()) names.push_back(std::move(each));
    heads(ballots, 0, names);
    text(ballots, 0, 1, names[1], time_head);
    last_ballot_column = static_cast<lxw_col_t>(names.size() - 1);
}

void workbook::inside::end_ballot_sheet() { worksheet_autofilter(ballots, 0, 0, ballot_row, last_ballot_column); }

void workbook::inside::write_ballot(const log_row& row) {
    ++ballot_row;
    lxw_col_t column = 0;
    value(ballots, ballot_row, column++, std::uint64_t{row.entry});
    moment(ballots, ballot_row, column++, row.at);
    for (const std::string* each : {&row.event, &row.item, &row.title}) text(ballots, ballot_row, column++, *each);
    value(ballots, ballot_row, column++, std::uint64_t{row.round});
    for (const std::string* each : row.after_round()) text(ballots, ballot_row, column++, *each);
    const std::vector<std::size_t>& options_by_axis = table.options_by_axis();
    for (std::size_t axis = 0; axis < options_by_axis.size(); ++axis)
        for (std::size_t option = 0; option < options_by_axis[axis]; ++option, ++column)
            if (const std::string digits(row.number(axis, option)); !digits.empty())
                worksheet_write_number(ballots, ballot_row, column, std::strtod(digits.c_str(), nullptr), number);
}

workbook::workbook(const minutes& told, const log_table& table, std::string_view language, const time_zone& zone,
    std::uint32_t rows_max)
    : inside_(std::make_unique<inside>(told, table, language, workbook_offset(told, zone))), rows_max_(rows_max) {
    inside_->add_formats();
    inside_->write_decisions();
    inside_->write_results();
    inside_->write_plan();
    inside_->write_turnout();
    inside_->write_agenda();
    inside_->begin_ballot_sheet();
}

workbook::~workbook() = default;

void workbook::add(const log_row& row) {
    for (const log_row& paper : row.papers) add(paper);
    if (!row.is_cast()) return;
    if (inside_->ballot_row + 1 == rows_max_) {
        inside_->end_ballot_sheet();
        inside_->begin_ballot_sheet();
    }
    inside_->write_ballot(row);
}

boost::system::result<platform::file> workbook::finish() && {
    inside_->end_ballot_sheet();
    inside_->write_questions();
    inside_->write_timeline();
    inside_->write_chart_data();
    const strategy_plan plan = translated(inside_->in, inside_->told.strategy.plan);
    inside_->write_framework(plan);
    inside_->write_funding(plan);
    inside_->write_readings(plan);
    inside_->write_revisions(plan);
    return inside_->file.finish();
}

}  // namespace sawt::hall
