#include "server/downloads/workbook_file.hpp"

#include "server/downloads/zip_archive.hpp"
#include "server/export/xlsx/workbook.hpp"

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <array>

namespace sawt::hall {

namespace {

// One offset serves the whole workbook, so that a heading can name it: the one in force when voting began.
std::int64_t workbook_offset(const exporting::minutes& told, const exporting::time_zone& zone) {
    return zone ? zone(told.strategy.held > 0 ? told.strategy.held : told.until) : 0;
}

// Passes the name and content of each member of a ZIP file to `take`. False if reading fails or `take` returns false.
template <class Take> bool each_workbook_part(const platform::file& zip, Take take) {
    std::string bytes(zip.size(), '\0');
    for (std::size_t done = 0; done < bytes.size();) {
        const std::size_t read = zip.read(bytes.data() + done, bytes.size() - done, done);
        if (read == 0) return false;
        done += read;
    }
    const std::unique_ptr<archive, decltype(&archive_read_free)> reader(archive_read_new(), &archive_read_free);
    if (reader == nullptr || archive_read_support_format_zip(reader.get()) != ARCHIVE_OK ||
        archive_read_open_memory(reader.get(), bytes.data(), bytes.size()) != ARCHIVE_OK)
        return false;
    std::array<char, std::size_t{16} * 1024> piece{};
    for (archive_entry* entry = nullptr;;) {
        if (const int status = archive_read_next_header(reader.get(), &entry); status != ARCHIVE_OK)
            return status == ARCHIVE_EOF;
        std::string content;
        la_ssize_t read = 0;
        while ((read = archive_read_data(reader.get(), piece.data(), piece.size())) > 0)
            content.append(piece.data(), static_cast<std::size_t>(read));
        if (read < 0 || !take(archive_entry_pathname(entry), std::move(content))) return false;
    }
}

// `sheet` has the row of headings alone. False if it is not such a sheet.
bool add_ballot_sheet(
    zip_archive& to, const std::string& name, std::string sheet, deflated_text& rows, std::uint32_t last_row) {
    const std::size_t dimension_row = sheet.find("1\"/>", sheet.find("<dimension ref=\"A1:"));
    if (dimension_row == std::string::npos) return false;
    sheet.replace(dimension_row, 1, std::to_string(last_row));
    const std::size_t rows_end = sheet.find("</sheetData>");
    if (rows_end == std::string::npos) return false;
    deflated_text before(deflated_text::effort::normal), after(deflated_text::effort::normal);
    before.write(std::string_view(sheet).substr(0, rows_end));
    after.write(std::string_view(sheet).substr(rows_end));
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
    const bool is_read = each_workbook_part(frame->file, [&](const std::string& name, std::string content) {
        const auto found = std::ranges::find(frame->ballot_parts, name);
        if (found == frame->ballot_parts.end()) {
            archive->add(name, content);
            return true;
        }
        const auto sheet = static_cast<std::size_t>(found - frame->ballot_parts.begin());
        ++filled;
        return add_ballot_sheet(*archive, name, std::move(content), rows_[sheet], last_rows_[sheet]);
    });
    if (!is_read || filled != rows_.size()) return make_error_code(boost::system::errc::io_error);
    return std::move(*archive).finish();
}

}  // namespace sawt::hall
