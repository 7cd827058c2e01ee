#include <sawt/checkpoint.hpp>

#include <algorithm>
#include <charconv>

namespace sawt {

namespace {

// The lines of a text that ends in a line feed.
std::vector<std::string_view> lines_of(std::string_view text) {
    std::vector<std::string_view> lines;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find('\n'), text.size());
        lines.push_back(text.substr(0, end));
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return lines;
}

bool read_size(std::string_view digits, std::uint64_t& size) {
    if (digits.size() > 1 && digits.front() == '0') return false;
    const auto [end, failed] = std::from_chars(digits.data(), digits.data() + digits.size(), size);
    return failed == std::errc{} && end == digits.data() + digits.size();
}

// Every part of a workshop's checkpoint is written in these characters, and none that a mail program adds is one.
std::string base64_characters_of(std::string_view text) {
    std::string kept(text);
    std::erase_if(kept, [](char c) {
        const bool is_letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
        return !is_letter && (c < '0' || c > '9') && c != '+' && c != '/' && c != '=';
    });
    return kept;
}

// `run` begins with origin, size, root, origin and signature, without separators. All but the size have a fixed length.
std::optional<std::string> checkpoint_from_run(std::string_view run) {
    constexpr std::size_t origin_size = 11, root_size = 44, signature_size = 92, digits_max = 20;
    const std::string origin(run.substr(0, origin_size));
    const std::size_t root_end = run.substr(0, origin_size + digits_max + root_size).find('=');
    if (root_end == std::string_view::npos || root_end < origin_size + root_size) return std::nullopt;
    const std::size_t root_at = root_end + 1 - root_size;
    std::string text = origin + "\n";
    text.append(run.substr(origin_size, root_at - origin_size))
        .append("\n")
        .append(run.substr(root_at, root_size))
        .append("\n");
    run.remove_prefix(root_end + 1);
    if (!run.starts_with(origin) || !std::holds_alternative<checkpoint>(read_checkpoint(text))) return std::nullopt;
    const std::string_view signature = run.substr(origin_size, signature_size);
    if (signature.size() != signature_size || !signature.ends_with('=') || !from_base64(signature)) return std::nullopt;
    return text.append("\n\u2014 ").append(origin).append(" ").append(signature).append("\n");
}

}  // namespace

std::string log_origin(std::string_view workshop_code) { return "sawt/" + std::string(workshop_code); }

std::string to_text(const checkpoint& point) {
    return point.origin + "\n" + std::to_string(point.size) + "\n" + to_base64(point.root) + "\n";
}

std::variant<checkpoint, note_problem> read_checkpoint(std::string_view text) {
    if (!text.ends_with('\n')) return note_problem{"does not end in a line feed"};
    const auto lines = lines_of(text);
    if (std::find(lines.begin(), lines.end(), std::string_view{}) != lines.end())
        return note_problem{"has an empty line"};
    if (lines.size() < 3) return note_problem{"has fewer than three lines"};
    checkpoint read;
    read.origin = lines[0];
    if (!read_size(lines[1], read.size))
        return note_problem{"has a size that is not a whole number without leading zeros"};
    const auto root = from_base64(lines[2]);
    if (!root || root->size() != read.root.size()) return note_problem{"has a root that is not 32 bytes in base 64"};
    std::copy(root->begin(), root->end(), read.root.begin());
    return read;
}

std::variant<checkpoint, note_problem> open_checkpoint(std::string_view note, const note_key& by) {
    const auto text = open_note(note, {&by, 1});
    if (const auto* why = std::get_if<note_problem>(&text)) return *why;
    auto read = read_checkpoint(std::get<std::string>(text));
    if (const auto* point = std::get_if<checkpoint>(&read); point != nullptr && point->origin != by.name)
        return note_problem{"is a checkpoint of the log " + point->origin + ", not of " + by.name};
    return read;
}

std::optional<std::string> recover_checkpoint(std::string_view text) {
    const std::string run = base64_characters_of(text), start = log_origin("");
    for (std::size_t at = run.find(start); at != std::string::npos; at = run.find(start, at + 1))
        if (auto note = checkpoint_from_run(std::string_view(run).substr(at))) return note;
    return std::nullopt;
}

std::string signed_checkpoint(const merkle_tree& of, std::uint64_t size, const note_signer& by) {
    return by.sign(to_text(checkpoint{by.key().name, size, of.root(size)}));
}

}  // namespace sawt
