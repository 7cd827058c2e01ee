#include "server/formats/ballot_format.hpp"

#include "server/formats/reading.hpp"

#include <algorithm>
#include <array>

namespace sawt::formats {

namespace {

// web/records/ballot_files.js lists the same forms.
constexpr std::array all_formats{
    ballot_format{"blt", " .blt ", " choice ranking ", &read_blt, &write_blt},
    ballot_format{"preflib", " .soc .soi .toc .toi ", " choice ranking ", &read_preflib, &write_preflib},
    ballot_format{"pabulib", " .pb ", " budget ", &read_pabulib, &write_pabulib},
    ballot_format{"abif", " .abif ", " choice approval dots points ranking scores ", &read_abif, &write_abif},
};

// The format that has such a line, or "".
std::string_view format_of_line(std::string_view line, bool is_first) {
    if (line.starts_with("# ALTERNATIVE NAME") || line.starts_with("# NUMBER ALTERNATIVES")) return "preflib";
    std::string_view rest = line;
    if (line.starts_with('=') || (is_digits(take_until(rest, ":*")) && !rest.empty())) return "abif";
    if (!is_first) return {};
    rest = line;
    if (const std::string cell = lower_case(take_until(rest, ";,\t")); cell == "meta" || cell == "\"meta\"")
        return "pabulib";
    rest = line;
    if (!is_digits(take_until(rest, " \t,"))) return {};
    return rest.empty() ? "preflib" : "blt";
}

}  // namespace

std::span<const ballot_format> ballot_formats() { return all_formats; }

const ballot_format* format_named(std::string_view name) {
    const auto* const found = std::ranges::find(all_formats, name, &ballot_format::name);
    return found == all_formats.end() ? nullptr : &*found;
}

const ballot_format* format_by_extension(std::string_view path) {
    const auto dot = path.rfind('.');
    if (dot == std::string_view::npos) return nullptr;
    const std::string word = " " + lower_case(path.substr(dot)) + " ";
    for (const ballot_format& format : all_formats)
        if (format.extensions.find(word) != std::string_view::npos) return &format;
    return nullptr;
}

const ballot_format* format_by_content(std::string_view text) {
    line_reader lines(text.substr(0, line_bytes_max));
    bool is_first = true;  // apart from comments
    while (const auto line = lines.next()) {
        if (const auto name = format_of_line(*line, is_first); !name.empty()) return format_named(name);
        is_first = is_first && line->starts_with('#');
    }
    return nullptr;
}

}  // namespace sawt::formats
