#include <sawt/log_file_reader.hpp>

#include <utility>

namespace sawt {

namespace {

// An entry has at most 2 MiB. A longer line is no entry, and the hash of its start shows that just as well.
constexpr std::size_t log_line_bytes_max = std::size_t{4} * 1024 * 1024;

// Room for a changed first entry and an intact second one.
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
    while (!bytes.empty()) {
        const std::size_t end = bytes.find('\n');
        if (line_.size() < log_line_bytes_max) line_.append(bytes.substr(0, end));
        if (end == std::string_view::npos) break;
        if (std::exchange(is_first_line_, false))
            if (const auto text = decode_text(line_); std::holds_alternative<text_problem>(text))
                encoding_problem_ = std::get<text_problem>(text);
        into_.add(line_);
        line_.clear();
        bytes.remove_prefix(end + 1);
    }
    return into_.has_log_line() || bytes_ < bytes_before_first_entry_max;
}

void log_file_reader::finish() {
    if (line_.empty()) return;
    // An editor may drop the last line feed. A line that begins like an entry and does not close its object was cut
    // off.
    if (into_.has_log_line() && line_.starts_with('{') && has_open_object(line_))
        into_.note_cut_off();
    else
        into_.add(line_);
}

}  // namespace sawt
