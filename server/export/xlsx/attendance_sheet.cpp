#include "server/export/xlsx/attendance_sheet.hpp"

#include "server/export/words.hpp"
#include "server/export/xlsx/cell_text.hpp"
#include "server/export/xlsx/excel_file.hpp"

#include <array>
#include <ctime>
#include <map>

namespace sawt::hall {

namespace {

struct attendance_column {
    exporting::word name;
    double width;  // characters
};

constexpr std::array<attendance_column, 8> attendance_columns{{{exporting::words::attendance_card, 9},
    {exporting::words::voter_name, 32}, {exporting::words::attendance_org, 32}, {exporting::words::group, 20},
    {exporting::words::attendance_present, 10}, {exporting::words::attendance_proxy, 24},
    {exporting::words::attendance_signature, 28}, {exporting::words::attendance_revoked, 10}}};

constexpr double signature_height = 32;  // points; also room for two lines of text

lxw_format* attendance_format(lxw_workbook* book, const exporting::voice& in) {
    lxw_format* format = workbook_add_format(book);
    format_set_text_wrap(format);
    format_set_border(format, LXW_BORDER_THIN);
    format_set_align(format, LXW_ALIGN_VERTICAL_CENTER);
    format_set_align(format, in.is_right_to_left() ? LXW_ALIGN_RIGHT : LXW_ALIGN_LEFT);
    if (in.is_right_to_left() && in.is_wording_right_to_left()) format_set_reading_order(format, 2);
    return format;
}

// In a page header, "&" begins a code, and there is room for 255 characters.
std::string page_header(const std::string& title) {
    std::string header = "&C";
    for (const char c : cell_text(title)) {
        if (header.size() > 200 && (static_cast<unsigned char>(c) & 0xC0U) != 0x80) break;
        header.append(c == '&' ? 2 : 1, c);
    }
    return header;
}

lxw_worksheet* add_attendance_page(excel_file& file, const exporting::voice& in, const std::string& title) {
    lxw_worksheet* on = file.add_sheet(std::string(in(exporting::words::attendance_title)));
    if (in.is_right_to_left()) worksheet_right_to_left(on);
    worksheet_set_landscape(on);
    worksheet_set_paper(on, 9);  // A4
    worksheet_fit_to_pages(on, 1, 0);
    worksheet_freeze_panes(on, 1, 0);
    worksheet_repeat_rows(on, 0, 0);
    worksheet_set_header(on, page_header(title).c_str());
    worksheet_set_footer(on, "&C&P / &N");
    lxw_format* head = attendance_format(file.book(), in);
    format_set_bold(head);
    lxw_col_t column = 0;
    for (const attendance_column& one : attendance_columns) {
        worksheet_set_column(on, column, column, one.width, nullptr);
        worksheet_write_string(on, 0, column++, std::string(in(one.name)).c_str(), head);
    }
    return on;
}

void write_attendance(lxw_worksheet* on, lxw_format* format, const std::vector<attendance_line>& cards,
    const std::vector<exporting::roster_row>& listed) {
    std::map<std::uint32_t, exporting::roster_row> by_card;
    for (const exporting::roster_row& one : listed) by_card[one.card] = one;
    lxw_row_t row = 0;
    for (const attendance_line& card : cards) {
        const exporting::roster_row& holder = by_card[card.card];
        worksheet_set_row(on, ++row, signature_height, nullptr);
        worksheet_write_number(on, row, 0, card.card, format);
        const std::array<std::string, 7> cells{holder.name, holder.org, card.group,
            card.was_claimed || holder.is_present ? "✓" : "", holder.proxy, "", card.is_revoked ? "✓" : ""};
        lxw_col_t column = 0;
        for (const std::string& text : cells)
            worksheet_write_string(on, row, ++column, cell_text(text).c_str(), format);
    }
    worksheet_autofilter(on, 0, 0, row, attendance_columns.size() - 1);
}

}  // namespace

std::vector<attendance_line> attendance_lines(const exporting::voice& in, const workshop& of) {
    std::vector<attendance_line> lines;
    for (const voting_card& card : of.cards().all()) {
        const auto holder = of.participants().find(card.holder);
        const std::string& group = holder == of.participants().end() ? card.group : holder->second.group;
        lines.push_back({card.number, group.empty() ? "" : exporting::group_name(in, of.plan(), group),
            card.claimed_at != 0 || card.is_on_paper, card.is_revoked});
    }
    return lines;
}

boost::system::result<platform::file> make_attendance_sheet(const exporting::voice& in, const std::string& title,
    const std::vector<attendance_line>& cards, const std::vector<exporting::roster_row>& listed) {
    excel_file file(title, std::time(nullptr));
    lxw_worksheet* on = add_attendance_page(file, in, title);
    write_attendance(on, attendance_format(file.book(), in), cards, listed);
    return file.finish();
}

}  // namespace sawt::hall
