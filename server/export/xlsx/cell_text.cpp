#include "server/export/xlsx/cell_text.hpp"

#include "server/export/html.hpp"
#include "server/export/text_length.hpp"

#include <algorithm>

namespace sawt::hall {

std::string title_text(std::string_view text) {
    constexpr std::size_t text_bytes_max = 8000;  // of one cell; the format allows 32,767 characters
    std::size_t size = std::min(text.size(), text_bytes_max);
    while (size > 0 && size < text.size() && !exporting::starts_character(text[size])) --size;
    return exporting::fit_for_xml(exporting::without_overrides(std::string(text.substr(0, size))));
}

std::string cell_text(std::string_view text) { return exporting::with_workbook_escapes(title_text(text)); }

}  // namespace sawt::hall
