#include <sawt/log_file_reader.hpp>

#include <utility>

namespace sawt {

namespace {

// An entry has at most 2 MiB. A longer line is no entry, and the hash of its start shows that just as well.
constexpr std::size_t log_line_bytes_max = std::size_t{4} * 1024 * 1024;

// Room for a changed first entry and an intact second one, in UTF-16.
constexpr std::uint64_t bytes_before_first_entry_max = 4 * log_line_bytes_max;

// Whether the object that the line begins with is still open at its end.
bool has_open_object(std::string_view line) {
    std::size_t depth = 0;
    bool in_string = false;
    for (std::size_t at = 0; at < line.size(); ++at) {
        if (line[at] == '"') in_string = !in_string;
        if (in_string && line[at] == '\\') ++at;
        if (in_string) continue;
        if (line[at] == '{') ++depth;
        if (line[at] == '}' && --depth == 0) return false;
    }
    return true;
}

}  // namespace

bool log_file_reader::add(std::string_view bytes) {
    bytes_ += bytes.size();
    std::string start;
    if (!encoding_) {
        if (undecoded_.append(bytes).size() < 2) return true;
        start = std::exchange(undecoded_, {});
        bytes = start;
        encoding_ = detect_encoding(bytes);
        if (encoding_ != text_encoding::utf8) into_.note_resaved();
    }
    if (encoding_ == text_encoding::utf8)
        add_utf8(bytes);
    else
        add_utf16(bytes);
    return into_.has_log_line() || bytes_ < bytes_before_first_entry_max;
}

void log_file_reader::add_utf16(std::string_view bytes) {
    constexpr std::size_t character_bytes_max = 4;
    std::string text;
    std::string_view rest = undecoded_.append(bytes);
    for (;;) {
        rest.remove_prefix(append_utf16(rest, encoding_.value_or(text_encoding::utf8), text));
        if (rest.size() < character_bytes_max) break;
        text += "\uFFFD";  // a lone surrogate: the audit finds that its entry was changed
        rest.remove_prefix(2);
    }
    undecoded_.erase(0, undecoded_.size() - rest.size());
    add_utf8(text);
}

void log_file_reader::add_utf8(std::string_view text) {
    while (!text.empty()) {
        const std::size_t end = text.find('\n');
        if (line_.size() < log_line_bytes_max) line_.append(text.substr(0, end));
        if (end == std::string_view::npos) return;
        into_.add(line_);
        line_.clear();
        text.remove_prefix(end + 1);
    }
}

void log_file_reader::finish() {
    line_ += undecoded_;
    if (line_.empty()) return;
    // An editor may drop the last line feed. A line that begins like an entry and does not close its object was cut
    // off.
    if (into_.has_log_line() && line_.starts_with('{') && has_open_object(line_))
        into_.note_cut_off();
    else
        into_.add(line_);
}

}  // namespace sawt
