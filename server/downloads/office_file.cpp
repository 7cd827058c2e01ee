#include "server/downloads/office_file.hpp"

namespace sawt::hall {

boost::system::result<platform::file> office_file(const exporting::ooxml::package& package, utc_seconds at) {
    auto archive = zip_archive::make(at);
    if (!archive) return archive.error();
    for (const auto& [name, content] : package.parts) archive->add(name, content);
    for (const auto& [name, parts] : package.workbooks) {
        auto workbook = zip_archive::make(at);
        if (!workbook) return workbook.error();
        for (const auto& [part, content] : parts) workbook->add(part, content);
        const auto file = std::move(*workbook).finish();
        if (!file) return file.error();
        archive->add_stored(name, *file);
    }
    return std::move(*archive).finish();
}

}  // namespace sawt::hall
