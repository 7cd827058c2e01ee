#include "server/downloads/office_file.hpp"

#include "server/zip/zip_output.hpp"

namespace sawt::hall {

boost::system::result<platform::file> office_file(const exporting::ooxml::package& package, utc_seconds at) {
    zip_output archive({.modified = at});
    for (const auto& [name, content] : package.parts) archive.add(name, content);
    for (const auto& [name, parts] : package.workbooks) {
        zip_output workbook({.modified = at});
        for (const auto& [part, content] : parts) workbook.add(part, content);
        const auto file = std::move(workbook).finish();
        if (!file) return file.error();
        archive.add(name, *file);
    }
    return std::move(archive).finish();
}

}  // namespace sawt::hall
