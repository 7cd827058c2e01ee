#include "server/zip/zip_reader.hpp"

#include "server/zip/zip_input.hpp"

namespace sawt::hall {

std::optional<zip_problem> read_zip_member(std::istream& archive_bytes, bool is_seekable, std::string_view name,
    const std::function<bool(std::string_view)>& take) {
    zip_input zip(archive_bytes, is_seekable);
    bool is_found = false;
    while (const auto path = zip.next_member()) {
        if (path->substr(path->find_last_of("/\\") + 1) != name) continue;  // npos + 1 is 0
        if (is_found) return zip_problem{"has more than one " + std::string(name) + "; unpack it and choose one"};
        is_found = true;
        std::string_view piece = zip.read();
        while (!piece.empty() && take(piece)) piece = zip.read();
    }
    if (zip.has_failed()) {
        const std::string detail = zip.failure();
        return zip_problem{"is not a complete, readable ZIP archive" + (detail.empty() ? "" : " (" + detail + ")") +
            "; download it again"};
    }
    if (is_found) return std::nullopt;
    return zip_problem{"is a ZIP archive without a " + std::string(name), true};
}

}  // namespace sawt::hall
