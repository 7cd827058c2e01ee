#include "server/export/plain_text/csv.hpp"

#include "server/export/html.hpp"

#include <sawt/locales.hpp>

#include <algorithm>
#include <array>

namespace sawt::exporting {

namespace {

// The wide forms too, which East Asian spreadsheets take for the same.
bool begins_formula(std::string_view text) {
    constexpr std::array<std::string_view, 8> signs = {"=", "+", "-", "@", "＝", "＋", "－", "＠"};
    if (text.empty() || std::string_view(" =+-@\xEF").find(text.front()) == text.npos) return false;
    // Some programs are set to take blanks away first.
    if (const auto first = text.find_first_not_of(' '); first != text.npos && text[first] == '=') return true;
    return std::any_of(signs.begin(), signs.end(), [&](std::string_view one) { return text.starts_with(one); });
}

// A fast test for the usual cell, which csv_cell would leave as it is. 0xE2 begins the direction overrides.
bool is_plain_cell(std::string_view text) {
    const auto needs_care = [](unsigned char c) { return c < ' ' || c == '"' || c == ',' || c == ';' || c == 0xE2; };
    return text.empty() || (std::ranges::none_of(text, needs_care) && !begins_formula(text));
}

}  // namespace

char csv_separator(std::string_view language) { return locale_of(language).numbers.point == "," ? ';' : ','; }

std::optional<char> csv_delimiter_named(std::string_view name) {
    if (name == "comma" || name == ",") return ',';
    if (name == "semicolon" || name == ";") return ';';
    if (name == "tab" || name == "\t" || name == "\\t") return '\t';
    return std::nullopt;
}

std::string csv_cell(std::string_view written) {
    const std::string cleaned = without_overrides(std::string(written));
    const std::string_view text = cleaned;
    std::string safe;
    if (!text.empty() && std::string_view("\t\r").find(text.front()) != std::string_view::npos) safe.push_back('\'');
    // Whatever program opens it may part cells at a comma, a semicolon or a tab, and takes no quotes that do not begin
    // a cell of its own: so each place where a cell might begin is guarded.
    bool may_begin = true;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (may_begin && begins_formula(text.substr(i))) safe.push_back('\'');
        safe.push_back(text[i]);
        may_begin =
            std::string_view(",;\t\r\n").find(text[i]) != std::string_view::npos || (may_begin && text[i] == '"');
    }
    if (safe.find_first_of("\",;\t\n\r") == std::string::npos) return safe;
    std::string quoted = "\"";
    for (const char c : safe) {
        if (c == '"') quoted.push_back('"');
        quoted.push_back(c);
    }
    quoted.push_back('"');
    return quoted;
}

std::string csv_head(const log_table& of, char separator) {
    std::string text = "\xEF\xBB\xBF";
    for (const std::string_view name : log_table::columns) {
        if (text.size() > 3) text.push_back(separator);
        text.append(name);
    }
    for (const std::string& name : of.option_columns()) text.append(1, separator).append(name);
    return text + "\r\n";
}

std::string csv_line(const log_table& of, std::string_view line, char separator) {
    return csv_line(of, of.read(line), separator);
}

std::string csv_line(const log_table& of, const log_row& row, char separator) {
    std::string text = std::to_string(row.entry);
    const auto add = [&](std::string_view cell) {
        text.push_back(separator);
        if (is_plain_cell(cell))
            text.append(cell);
        else
            text.append(csv_cell(cell));
    };
    add(to_iso(row.at));
    for (const std::string* cell : {&row.event, &row.item, &row.title}) add(*cell);
    add(row.round == 0 ? std::string{} : std::to_string(row.round));
    for (const std::string* cell : row.after_round()) add(*cell);
    for (std::size_t axis = 0; axis < of.options_by_axis().size(); ++axis)
        for (std::size_t option = 0; option < of.options_by_axis()[axis]; ++option) {
            text.push_back(separator);
            text.append(row.number(axis, option));  // whole, so it needs no point of any language
        }
    text.append("\r\n");
    for (const log_row& paper : row.papers) text.append(csv_line(of, paper, separator));
    return text;
}

}  // namespace sawt::exporting
