#include "server/downloads/workbook_file.hpp"

#include "server/downloads/zip_archive.hpp"
#include "server/downloads/zip_input.hpp"
#include "server/export/xlsx/workbook.hpp"

#include <algorithm>

namespace sawt::hall {

namespace {

// One offset serves the whole workbook, so that a heading can name it: the one in force when voting began.
std::int64_t workbook_offset(const exporting::minutes& told, const exporting::time_zone& zone) {
    return zone ? zone(told.strategy.held > 0 ? told.strategy.held : told.until) : 0;
}

// Passes the name and content of each member of a ZIP file to `take`. False if reading fails or `take` returns false.
template <class Take> bool each_workbook_part(const platform::file& file, Take take) {
    zip_input zip(file);
    while (const auto name = zip.next_member()) {
        std::string content;
        for (std::string_view piece = zip.read(); !piece.empty(); piece = zip.read()) content.append(piece);
        if (zip.has_failed() || !take(*name, content)) return false;
    }
    return !zip.has_failed();
}

// `sheet` has the row of headings alone, but its dimension and filter already cover `rows`. False if it is no sheet.
bool add_ballot_sheet(zip_archive& to, const std::string& name, std::string_view sheet, deflated_text& rows) {
    const std::size_t rows_end = sheet.find("</sheetData>");
    if (rows_end == std::string::npos) return false;
    deflated_text before(deflated_text::effort::normal), after(deflated_text::effort::normal);
    before.write(sheet.substr(0, rows_end));
    after.write(sheet.substr(rows_end));
    to.add_deflated(name, {&before, &rows, &after});
    return true;
}

}  // namespace

workbook_file::workbook_file(const exporting::minutes& told, const exporting::log_table& table,
    const exporting::time_zone& zone, std::uint32_t rows_max)
    : told_(told),
      table_(table),
      utc_offset_(workbook_offset(told, zone)),
      rows_max_(rows_max),
      writer_(table.options_by_axis(), utc_offset_),
      last_rows_(1, 1) {
    rows_.emplace_back(deflated_text::effort::fast);
}

void workbook_file::add(const exporting::log_row& row) {
    for (const exporting::log_row& paper : row.papers) add(paper);
    if (!row.is_cast()) return;
    if (last_rows_.back() == rows_max_) {
        rows_.emplace_back(deflated_text::effort::fast);
        last_rows_.push_back(1);
    }
    rows_.back().write(writer_.xml(row, ++last_rows_.back()));
}

boost::system::result<platform::file> workbook_file::make(std::string_view language) {
    const auto frame = workbook(told_, table_, language, utc_offset_).finish(last_rows_);
    if (!frame) return frame.error();
    auto archive = zip_archive::make(told_.until);
    if (!archive) return archive.error();
    std::size_t filled = 0;
    const bool is_read = each_workbook_part(frame->file, [&](const std::string& name, const std::string& content) {
        const auto found = std::ranges::find(frame->ballot_parts, name);
        if (found == frame->ballot_parts.end()) {
            archive->add(name, content);
            return true;
        }
        const auto sheet = static_cast<std::size_t>(found - frame->ballot_parts.begin());
        ++filled;
        return add_ballot_sheet(*archive, name, content, rows_[sheet]);
    });
    if (!is_read || filled != rows_.size()) return make_error_code(boost::system::errc::io_error);
    return std::move(*archive).finish();
}

}  // namespace sawt::hall
