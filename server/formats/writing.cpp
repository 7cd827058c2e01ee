#include "server/formats/writing.hpp"

namespace sawt::formats {

std::string single_line(std::string_view text) {
    std::string line(text);
    for (char& c : line)
        if (static_cast<std::uint8_t>(c) < 0x20 || c == 0x7F) c = ' ';
    for (const char* separator : {"\xC2\x85", "\u2028", "\u2029"}) line = replaced(std::move(line), separator, " ");
    return line;
}

std::string replaced(std::string text, std::string_view from, std::string_view to) {
    for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
        text.replace(at, from.size(), to);
    return text;
}

std::string ranking_text(std::span<const preference> preferences, const ranking_syntax& syntax) {
    std::string text;
    for (std::size_t i = 0; i < preferences.size(); ++i) {
        const preference& one = preferences[i];
        const bool ties_previous = i > 0 && preferences[i - 1].tier == one.tier;
        const bool ties_next = i + 1 < preferences.size() && preferences[i + 1].tier == one.tier;
        if (i > 0) text += ties_previous ? syntax.equal : syntax.better;
        if (ties_next && !ties_previous) text += syntax.open_tie;
        text.append(syntax.number_prefix).append(std::to_string(one.candidate + 1));
        if (one.points) text += "/" + std::to_string(*one.points);
        if (ties_previous && !ties_next) text += syntax.close_tie;
    }
    return text;
}

}  // namespace sawt::formats
