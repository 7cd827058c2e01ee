#include "server/export/docx/document_runs.hpp"

#include "server/export/html.hpp"

#include <algorithm>
#include <optional>

namespace sawt::exporting {

namespace {

std::string one_run(std::string_view text, bool right_to_left, std::string_view format) {
    if (text.empty()) return {};
    return "<w:r><w:rPr>" + std::string(format) + (right_to_left ? "<w:rtl/><w:cs/>" : "") +
        "</w:rPr><w:t xml:space=\"preserve\">" + escaped(text) + "</w:t></w:r>";
}

// A run of the other direction reaches from its first letter to its last, with the digits that follow a Latin word.
std::string runs_by_direction(std::string_view text, bool right_to_left, std::string_view format) {
    std::string xml;
    std::size_t written = 0, other_from = 0, other_to = 0;
    const auto end_other_run = [&] {
        if (other_to <= written) return;
        xml += one_run(text.substr(written, other_from - written), right_to_left, format);
        xml += one_run(text.substr(other_from, other_to - other_from), !right_to_left, format);
        written = other_to;
    };
    for (std::size_t at = 0; at < text.size(); at += character_at(text, at).size()) {
        const std::string_view character = character_at(text, at);
        const auto direction = letter_direction(character);
        const bool is_digit = text[at] >= '0' && text[at] <= '9';
        if (direction == right_to_left) end_other_run();
        if (direction == !right_to_left && other_to <= written) other_from = at;
        if (direction == !right_to_left || (right_to_left && is_digit && other_to > written))
            other_to = at + character.size();
    }
    end_other_run();
    return xml + one_run(text.substr(written), right_to_left, format);
}

}  // namespace

bool has_letters(std::string_view text) {
    for (std::size_t at = 0; at < text.size(); at += character_at(text, at).size())
        if (letter_direction(character_at(text, at))) return true;
    return false;
}

std::vector<text_piece> text_pieces(std::string_view text) {
    constexpr std::string_view isolate = "\u2068", end = "\u2069";
    std::vector<text_piece> pieces;
    for (bool is_name = false; !text.empty(); is_name = !is_name) {
        const std::size_t size = std::min(text.find(is_name ? end : isolate), text.size());
        if (size > 0) pieces.push_back({without_directions(std::string(text.substr(0, size))), is_name});
        text.remove_prefix(std::min(size + isolate.size(), text.size()));
    }
    return pieces;
}

std::optional<bool> own_direction(std::string_view text) {
    for (const auto& [piece, is_name] : text_pieces(text))
        if (!is_name && has_letters(piece)) return runs_right_to_left(piece);
    return std::nullopt;
}

std::string embedded(const std::string& name, bool right_to_left) {
    const bool is_number =
        !has_letters(name) && name.find_first_of("-+") == std::string::npos && name.find("\u2212") == std::string::npos;
    if (is_number || runs_right_to_left(name) == right_to_left) return name;
    return right_to_left ? "\u200f\u202a" + name + "\u202c\u200f" : "\u200e\u202b" + name + "\u202c\u200e";
}

// LibreOffice ignores Word's <w:dir> element, so an embedding is written as characters.
std::string text_runs(std::string_view text, bool right_to_left, std::string_view format) {
    constexpr std::size_t marks_bytes = 6;  // on each side of an embedded name
    std::string xml, pending;
    for (const auto& [piece, is_name] : text_pieces(text)) {
        const std::string written = is_name ? embedded(piece, right_to_left) : piece;
        if (written == piece) {
            pending += piece;
            continue;
        }
        xml += runs_by_direction(pending.append(written, 0, marks_bytes), right_to_left, format);
        xml += runs_by_direction(piece, !right_to_left, format);
        pending = written.substr(written.size() - marks_bytes);
    }
    return xml + runs_by_direction(pending, right_to_left, format);
}

}  // namespace sawt::exporting
