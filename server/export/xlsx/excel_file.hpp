// An Excel file that libxlsxwriter is writing, with its temporary files. The library ignores errors when it writes
// those, so finish() checks that the workbook is whole. Blocks; one owner.
#pragma once

#include "server/platform/file.hpp"

#include <sawt/text.hpp>

#include <boost/system/result.hpp>

#include <xlsxwriter.h>

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace sawt::hall {

class excel_file {
public:
    // `created` takes the place of the time of export, so that the same content gives the same bytes.
    excel_file(std::string_view title, utc_seconds created);
    excel_file(const excel_file&) = delete;
    excel_file& operator=(const excel_file&) = delete;
    ~excel_file();

    // For formats and charts. Valid until finish().
    lxw_workbook* book() const { return book_; }

    // A sheet that stays in memory, as it must if a chart is to carry a copy of its values. Never null: finish()
    // reports any failure.
    lxw_worksheet* add_sheet(const std::string& name);

    // A sheet of any length, in the library's constant_memory mode. Write at least one row, and the rows in order.
    lxw_worksheet* add_streamed_sheet(const std::string& name);

    // Call it once.
    boost::system::result<platform::file> finish();

private:
    // The bytes in the rows of each streamed sheet, by its name in the ZIP archive.
    using row_sizes = std::map<std::string, std::uint64_t>;

    boost::system::result<row_sizes> flush_rows() const;

    boost::system::result<platform::file> output_ = platform::file::scratch();
    boost::system::error_code failed_ = output_.error();
    std::string folder_ = platform::make_scratch_folder();
    std::string path_;
    lxw_workbook* book_ = nullptr;
    std::vector<lxw_worksheet*> streamed_;
};

}  // namespace sawt::hall
