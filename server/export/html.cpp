#include "server/export/html.hpp"

#include "server/export/text_direction.hpp"
#include "server/record/utf8.hpp"

#include <algorithm>
#include <initializer_list>
#include <boost/algorithm/string/replace.hpp>

namespace sawt::exporting {

std::string fit_for_xml(std::string_view text) {
    constexpr std::string_view lost = "\uFFFD";
    std::string fit;
    fit.reserve(text.size());
    constexpr std::size_t marks_max = 6;  // on one letter; a tower of them would cover the lines above
    std::size_t marks = 0;
    for (std::size_t i = 0; i < text.size();) {
        const auto first = static_cast<unsigned char>(text[i]);
        if (first < 0x80) {
            marks = 0;
            if (first >= 0x20 || first == '\n' || first == '\t') fit.push_back(text[i]);
            ++i;
            continue;
        }
        const auto [code, size] = first_character(text.substr(i));
        const bool is_allowed = size > 0 && code != 0xFFFE && code != 0xFFFF;
        const bool is_mark = (code >= 0x0300 && code <= 0x036F) || (code >= 0x064B && code <= 0x065F);
        marks = is_mark ? marks + 1 : 0;
        if (marks <= marks_max) fit.append(is_allowed ? text.substr(i, size) : lost);
        i += std::max<std::size_t>(size, 1);
    }
    return fit;
}

std::string escaped(std::string_view text) {
    std::string safe;
    safe.reserve(text.size());
    for (const char c : fit_for_xml(text)) {
        switch (c) {
            case '&': safe += "&amp;"; break;
            case '<': safe += "&lt;"; break;
            case '>': safe += "&gt;"; break;
            case '"': safe += "&quot;"; break;
            case '\'': safe += "&#39;"; break;
            default: safe += c;
        }
    }
    return safe;
}

namespace {

// A browser goes by the first letter, so a mostly Arabic text that begins with a Latin name needs its direction.
std::string bdi_start_tag(std::string_view text) {
    return runs_right_to_left(text) && !begins_right_to_left(text) ? "<bdi dir=\"rtl\">" : "<bdi>";
}

}  // namespace

std::string bdi(std::string_view text) { return bdi_start_tag(text) + escaped(text) + "</bdi>"; }

std::string prose(std::string_view text) {
    constexpr std::string_view isolates = "\u2066\u2067\u2068\u2069", end = isolates.substr(9);
    constexpr std::size_t size = 3;  // of each in UTF-8
    std::string html;
    std::size_t open = 0;
    while (!text.empty()) {
        const std::size_t at = std::min(text.find(isolates.substr(0, 2)), text.size());
        html += boost::replace_all_copy(escaped(text.substr(0, at)), "\n", "<br>");
        text.remove_prefix(at);
        if (text.empty()) break;
        const std::string_view mark = text.substr(0, size);
        text.remove_prefix(mark.size());
        if (mark == end) {
            if (open > 0) html += "</bdi>";
            open -= open > 0;
        } else if (mark == isolates.substr(0, size)) {
            html += "<bdi dir=\"ltr\">";
            ++open;
        } else if (isolates.find(mark) != std::string_view::npos) {
            html += bdi_start_tag(text.substr(0, text.find(end)));
            ++open;
        } else {
            html += escaped(mark);  // another character of the same block
        }
    }
    for (; open > 0; --open) html += "</bdi>";
    return html;
}

namespace {

std::string without(std::string text, std::initializer_list<std::string_view> marks) {
    for (const std::string_view mark : marks)
        for (auto found = text.find(mark); found != std::string::npos; found = text.find(mark))
            text.erase(found, mark.size());
    return text;
}

}  // namespace

std::string isolated(std::string text) { return "\u2068" + without_directions(std::move(text)) + "\u2069"; }

std::string without_isolates(std::string text) {
    return without(std::move(text), {"\u2066", "\u2067", "\u2068", "\u2069"});
}

std::string with_workbook_escapes(std::string text) {
    constexpr std::string_view escape_end = "x005F_";
    for (std::size_t at = text.find("_x"); at != std::string::npos; at = text.find("_x", at + 1)) {
        const std::string_view rest = std::string_view(text).substr(at + 2, 5);
        if (rest.find_first_not_of("0123456789ABCDEFabcdef") != 4 || rest[4] != '_') continue;
        text.insert(at + 1, escape_end);
        at += escape_end.size();
    }
    return text;
}

std::string without_overrides(std::string text) {
    std::erase(text, '\0');
    if (text.find('\xE2') == std::string::npos) return text;
    return without(without_isolates(std::move(text)), {"\u202a", "\u202b", "\u202c", "\u202d", "\u202e"});
}

std::string without_directions(std::string text) {
    return without(without_isolates(std::move(text)),
        {"\u200e", "\u200f", "\u202a", "\u202b", "\u202c", "\u202d", "\u202e", "\u061c"});
}

}  // namespace sawt::exporting
