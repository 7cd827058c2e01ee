#include "server/export/xlsx/workbook.hpp"

#include "server/export/html.hpp"
#include "server/export/words.hpp"
#include "server/export/xlsx/ballot_rows.hpp"
#include "server/export/xlsx/workbook_inside.hpp"
#include "server/export/content/strategy.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace sawt::hall {

namespace {

using namespace exporting;

constexpr std::size_t text_bytes_max = 8000;  // of one cell; the format allows 32,767 characters
constexpr lxw_color_t colour_of_act = 0x0B5D66, colour_of_heads = 0x55606B, colour_of_lines = 0xD8D2C6;

}  // namespace

std::string title_text(std::string_view text) {
    std::size_t size = std::min(text.size(), text_bytes_max);
    while (size > 0 && size < text.size() && (static_cast<unsigned char>(text[size]) & 0xC0) == 0x80)
        --size;  // between two characters
    return exporting::fit_for_xml(exporting::without_overrides(std::string(text.substr(0, size))));
}

std::string cell_text(std::string_view text) { return with_workbook_escapes(title_text(text)); }

bool workbook::inside::open() {
    folder = platform::make_scratch_folder();
    if (folder.empty()) return false;
    path = folder + "/workshop.xlsx";
    lxw_workbook_options options{};
    options.tmpdir = folder.data();
    book = workbook_new_opt(path.c_str(), &options);
    if (book == nullptr) return false;
    add_formats();
    lxw_doc_properties about{};
    std::string name = title_text(in.text(told.plan.title));
    about.title = name.data();                                                  // copied
    about.created = static_cast<time_t>(std::max<utc_seconds>(told.until, 1));  // 0 would mean the time of export
    workbook_set_properties(book, &about);
    // The library numbers formats in the order in which it is first asked for them.
    return lxw_format_get_xf_index(number) == ballot_rows::number_style &&
        lxw_format_get_xf_index(date) == ballot_rows::date_style &&
        lxw_format_get_xf_index(plain) == ballot_rows::text_style;
}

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
    lxw_format* made = workbook_add_format(book);
    if (bold) format_set_bold(made);
    if (wrap) format_set_text_wrap(made);
    if (numbers != nullptr) format_set_num_format(made, numbers);
    format_set_align(made, LXW_ALIGN_VERTICAL_TOP);
    if (in.is_right_to_left() && in.is_wording_right_to_left()) format_set_reading_order(made, 2);
    return made;
}

lxw_worksheet* workbook::inside::sheet(const std::string& name) {
    lxw_worksheet* made = workbook_add_worksheet(book, name.c_str());
    ++sheets;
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
void workbook::inside::write_ballot_sheet(std::size_t index, std::uint32_t last_row) {
    std::string name(in(words::ballots));
    if (index > 0) name += " " + std::to_string(index + 1);
    lxw_worksheet* ballots = sheet(name);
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
    worksheet_autofilter(ballots, 0, 0, last_row - 1, static_cast<lxw_col_t>(names.size() - 1));
}

workbook::workbook(const exporting::minutes& told, const exporting::log_table& table, std::string_view language,
    std::int64_t utc_offset)
    : inside_(std::make_unique<inside>(told, table, language, utc_offset)) {}

workbook::~workbook() {
    if (inside_->book != nullptr) workbook_close(inside_->book);
    std::error_code ignored;
    if (!inside_->folder.empty()) std::filesystem::remove_all(inside_->folder, ignored);
}

boost::system::result<workbook_frame> workbook::finish(std::span<const std::uint32_t> last_rows) && {
    if (!inside_->open()) return make_error_code(boost::system::errc::io_error);
    inside_->write_decisions();
    inside_->write_results();
    inside_->write_plan();
    inside_->write_turnout();
    inside_->write_agenda();
    std::vector<std::string> ballot_parts;
    for (const std::uint32_t last_row : last_rows) {
        inside_->write_ballot_sheet(ballot_parts.size(), last_row);
        ballot_parts.push_back("xl/worksheets/sheet" + std::to_string(inside_->sheets) + ".xml");
    }
    inside_->write_questions();
    inside_->write_timeline();
    inside_->write_chart_data();
    const strategy_plan plan = translated(inside_->in, inside_->told.strategy.plan);
    inside_->write_framework(plan);
    inside_->write_funding(plan);
    inside_->write_readings(plan);
    inside_->write_revisions(plan);
    const lxw_error failed = workbook_close(std::exchange(inside_->book, nullptr));
    if (failed != LXW_NO_ERROR) return make_error_code(boost::system::errc::io_error);
    auto file = platform::file::adopt(inside_->path);
    if (!file) return file.error();
    return workbook_frame{*std::move(file), std::move(ballot_parts)};
}

}  // namespace sawt::hall
