#include "server/export/xlsx/excel_file.hpp"

#include "server/export/xlsx/cell_text.hpp"
#include "server/zip/zip_input.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <new>
#include <utility>

namespace sawt::hall {

namespace {

// Each holds a file open, and by default macOS allows a process 256. Further sheets stay in memory.
constexpr std::size_t streamed_sheets_max = 200;

// For the small parts, which the library writes before the streamed sheets.
constexpr std::uint64_t spare_disk_bytes = std::uint64_t{1} << 20U;

boost::system::error_code last_file_error() { return {errno != 0 ? errno : EIO, boost::system::generic_category()}; }

// Whether the archive's current member has `row_bytes` of streamed rows, and ends with the tag that closes its root.
bool is_whole_part(zip_input& zip, std::uint64_t row_bytes) {
    constexpr std::string_view rows_tag = "<sheetData>";
    const bool is_streamed = row_bytes > 0;
    std::string xml;  // without those rows
    for (std::string_view piece = zip.read(); !piece.empty(); piece = zip.read()) {
        xml.append(piece);
        const std::size_t tag = row_bytes > 0 ? xml.find(rows_tag) : std::string::npos;
        if (tag == std::string::npos) continue;
        const std::size_t size = xml.size();
        row_bytes -= size - xml.erase(tag + rows_tag.size(), row_bytes).size();
    }
    if (is_streamed && xml.find("<sheetData></sheetData>") == std::string::npos) return false;
    const std::size_t root = xml.find('<', 1);  // after the XML declaration
    if (root == std::string::npos || row_bytes > 0) return false;
    const std::string name = xml.substr(root + 1, xml.find_first_of(" >", root) - root - 1);
    if (xml.ends_with('\n')) xml.pop_back();
    return xml.ends_with("</" + name + ">");
}

bool is_whole_workbook(const platform::file& file, const std::map<std::string, std::uint64_t>& row_sizes) {
    zip_input zip(file);
    while (const auto name = zip.next_member()) {
        const auto found = row_sizes.find(*name);
        if (!is_whole_part(zip, found == row_sizes.end() ? 0 : found->second)) return false;
    }
    return !zip.has_failed();
}

}  // namespace

excel_file::excel_file(std::string_view title, utc_seconds created) : path_(output_ ? output_->path() : "") {
    if (!failed_ && folder_.empty()) failed_ = make_error_code(boost::system::errc::io_error);
    if (path_.empty()) path_ = folder_ + "/workbook.xlsx";
    lxw_workbook_options options{};
    options.tmpdir = folder_.data();
    book_ = workbook_new_opt(path_.c_str(), &options);
    if (book_ == nullptr) throw std::bad_alloc();
    std::string name = title_text(title);
    lxw_doc_properties about{};
    about.title = name.data();                                               // copied
    about.created = static_cast<time_t>(std::max<utc_seconds>(created, 1));  // 0 would mean the time of export
    workbook_set_properties(book_, &about);
}

excel_file::~excel_file() {
    if (book_ != nullptr) {
        // NOLINTNEXTLINE(cppcoreguidelines-owning-memory): the library closes these only when it writes the workbook
        for (const lxw_worksheet* sheet : streamed_) (void)std::fclose(sheet->optimize_tmpfile);
        lxw_workbook_free(book_);
    }
    std::error_code ignored;
    if (!folder_.empty()) std::filesystem::remove_all(folder_, ignored);
}

lxw_worksheet* excel_file::add_sheet(const std::string& name) {
    if (lxw_worksheet* sheet = workbook_add_worksheet(book_, name.c_str())) return sheet;
    if (!failed_) failed_ = make_error_code(boost::system::errc::invalid_argument);
    lxw_worksheet* unnamed = workbook_add_worksheet(book_, nullptr);
    if (unnamed == nullptr) throw std::bad_alloc();
    return unnamed;
}

lxw_worksheet* excel_file::add_streamed_sheet(const std::string& name) {
    if (failed_ || streamed_.size() == streamed_sheets_max) return add_sheet(name);
    book_->options.constant_memory = LXW_TRUE;  // the library reads it when it adds a sheet
    errno = 0;
    lxw_worksheet* sheet = workbook_add_worksheet(book_, name.c_str());
    book_->options.constant_memory = LXW_FALSE;
    if (sheet != nullptr) return streamed_.emplace_back(sheet);
    failed_ = last_file_error();
    return add_sheet(name);
}

boost::system::result<excel_file::row_sizes> excel_file::flush_rows() const {
    row_sizes sizes;
    std::uint64_t largest = 0;
    for (lxw_worksheet* sheet : streamed_) {
        errno = 0;
        lxw_worksheet_write_single_row(sheet);
        std::FILE* const rows = sheet->optimize_tmpfile;
        const long size = std::fflush(rows) == 0 && std::ferror(rows) == 0 ? std::ftell(rows) : -1;
        if (size < 0) return last_file_error();
        sizes["xl/worksheets/sheet" + std::to_string(sheet->index + 1) + ".xml"] = static_cast<std::uint64_t>(size);
        largest = std::max(largest, static_cast<std::uint64_t>(size));
    }
    // The library copies each sheet once more. If it failed halfway, it would keep the other sheets' files open.
    std::error_code unknown;
    if (!sizes.empty() && std::filesystem::space(folder_, unknown).available < largest + spare_disk_bytes)
        return boost::system::error_code(ENOSPC, boost::system::generic_category());
    return sizes;
}

boost::system::result<platform::file> excel_file::finish() {
    if (failed_) return failed_;
    const auto sizes = flush_rows();
    if (!sizes) return sizes.error();
    errno = 0;
    if (workbook_close(std::exchange(book_, nullptr)) != LXW_NO_ERROR) return last_file_error();
    const int ignored_error = platform::is_out_of_space(errno) ? errno : EIO;
    auto file = platform::file::adopt(path_);
    if (file && !is_whole_workbook(*file, *sizes))
        return boost::system::error_code(ignored_error, boost::system::generic_category());
    return file;
}

}  // namespace sawt::hall
