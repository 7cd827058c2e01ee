// The table of the log (log_table.hpp) as CSV: RFC 4180, UTF-8 with a byte-order mark so that Excel reads the Arabic. A
// blank cell is not 0. Texts that a spreadsheet would take for a formula are neutralised. Line by line, so that a log
// of any length passes through. Pure.
#pragma once

#include "server/export/content/log_table.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace sawt::exporting {

// What spreadsheets in this language part cells with: a semicolon where the comma is the point of a number.
char csv_separator(std::string_view language);

// For "comma", "semicolon", "tab", or one of those characters. csv_cell guards cells against these three only.
std::optional<char> csv_delimiter_named(std::string_view name);

// The first line, with the byte-order mark before it.
std::string csv_head(const log_table& of, char separator = ',');

// The row of one of the log's lines.
std::string csv_line(const log_table& of, std::string_view line, char separator = ',');
std::string csv_line(const log_table& of, const log_row& row, char separator = ',');

// One cell as RFC 4180 writes it, also with quotes where it holds a semicolon or a tab, since some programs split
// there. Formula characters (= + - @, tab, carriage return, NUL) are neutralised by an apostrophe at its start and
// wherever such a program would see a cell begin. Every text in every CSV file that Sawt writes passes through here.
std::string csv_cell(std::string_view text);

}  // namespace sawt::exporting
