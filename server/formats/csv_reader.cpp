#include "server/formats/csv_reader.hpp"

#include "server/formats/reading.hpp"

#include <algorithm>

namespace sawt::formats {

bool csv_reader::next(std::vector<std::string>& cells) {
    cells.clear();
    while (cells.empty() && !rest_.empty()) {
        read_row(cells);
        while (!cells.empty() && cells.back().empty()) cells.pop_back();
    }
    return !cells.empty();
}

void csv_reader::read_row(std::vector<std::string>& cells) {
    line_ = next_line_++;
    const std::size_t bytes_before = rest_.size();
    const std::string ends{delimiter_, '\n'};
    for (bool has_more = true; has_more;) {
        while (rest_.starts_with(' ')) rest_.remove_prefix(1);
        std::string cell = rest_.starts_with('"') ? take_quoted() : "";
        const std::string_view plain = rest_.substr(0, rest_.substr(0, line_bytes_max + 1).find_first_of(ends));
        if (bytes_before - rest_.size() + plain.size() > line_bytes_max)
            fail_at(line_, "a row may have at most " + std::to_string(line_bytes_max) + " bytes");
        has_more = plain.size() < rest_.size() && rest_[plain.size()] == delimiter_;
        rest_.remove_prefix(std::min(rest_.size(), plain.size() + 1));
        cells.emplace_back(trimmed(cell.append(plain)));
    }
}

std::string csv_reader::take_quoted() {
    std::string cell;
    for (rest_.remove_prefix(1);; rest_.remove_prefix(1)) {
        const auto end = rest_.find('"');
        if (end == std::string_view::npos || cell.size() + end > line_bytes_max)
            fail_at(line_, "a cell begins with a quotation mark that is not closed");
        cell += rest_.substr(0, end);
        rest_.remove_prefix(end + 1);
        if (!rest_.starts_with('"')) break;
        cell += '"';
    }
    next_line_ += static_cast<std::size_t>(std::ranges::count(cell, '\n'));
    return cell;
}

}  // namespace sawt::formats
