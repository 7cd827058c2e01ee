// Reads the rows of a table as RFC 4180 describes it. The text must outlive the reader. Throws a file_problem.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace sawt::formats {

class csv_reader {
public:
    csv_reader(std::string_view text, char delimiter) : rest_(text), delimiter_(delimiter) {}

    // Reads the next row that has any text. Cells are trimmed, and empty ones at the end are dropped.
    bool next(std::vector<std::string>& cells);
    std::size_t line() const { return line_; }  // where the last row began

private:
    void read_row(std::vector<std::string>& cells);
    std::string take_quoted();

    std::string_view rest_;
    char delimiter_;
    std::size_t line_ = 1;
    std::size_t next_line_ = 1;
};

}  // namespace sawt::formats
