#include "server/log/progress_file.hpp"

#include "server/log/advice.hpp"
#include "server/log/sqlite_file.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <fstream>
#include <new>
#include <string_view>
#include <utility>
#include <vector>

namespace sawt::log {

namespace {

namespace fs = std::filesystem;

// A line is the code, padded with spaces, then 20 digits and a line feed. No line crosses a disk sector.
constexpr std::size_t progress_line_bytes = 32;
constexpr std::size_t progress_code_bytes = 11;
using progress_text = std::array<char, progress_line_bytes>;

struct progress_line {
    std::string workshop;  // empty if the line is blank or unreadable
    entry_number last = 0;

    bool operator==(const progress_line&) const = default;
};

progress_text format_progress(std::string_view workshop, entry_number last) {
    progress_text text{};
    text.fill(' ');
    std::ranges::copy(workshop.substr(0, progress_code_bytes), text.begin());
    for (std::size_t i = progress_line_bytes - 1; i > progress_code_bytes; --i, last /= 10)
        text[i - 1] = static_cast<char>('0' + (last % 10));
    text.back() = '\n';
    return text;
}

progress_line parse_progress(const progress_text& text) {
    const std::string_view code(text.data(), progress_code_bytes);
    progress_line line{std::string(code.substr(0, code.find(' '))), 0};
    const auto read = std::from_chars(&text[progress_code_bytes], &text.back(), line.last);
    return read.ec == std::errc{} && read.ptr == &text.back() && text.back() == '\n' ? line : progress_line{};
}

// Empty for a folder without the file, such as one of an earlier release.
std::vector<progress_line> read_progress(const fs::path& folder) {
    std::vector<progress_line> lines;
    std::ifstream file(folder / progress_file_name, std::ios::binary);
    for (progress_text text{}; file.read(text.data(), std::ssize(text));) lines.push_back(parse_progress(text));
    return lines;
}

open_problem lost_entries(const fs::path& folder, const progress_line& acknowledged, entry_number stored) {
    return {"the data folder " + folder.string() + " is incomplete: the database has " + std::to_string(stored) +
        " of the " + std::to_string(acknowledged.last) + " acknowledged entries of workshop " + acknowledged.workshop +
        ", because sawt.db-wal is missing or damaged, or sawt.db is an older copy: copy the whole folder again, or "
        "start from a backup; to go on without the missing entries, delete " +
        (folder / progress_file_name).string()};
}

}  // namespace

std::optional<open_problem> progress_file::open(const fs::path& folder) {
    auto opened = platform::file::open(folder / progress_file_name, platform::file::mode::open_or_create);
    if (!opened) return open_problem{sentence("cannot open " + (folder / progress_file_name).string(), opened.error())};
    file_.emplace(std::move(*opened));
    for (const progress_line& one : read_progress(folder)) {
        if (!one.workshop.empty()) lines_[one.workshop] = {end_, one.last};
        end_ += progress_line_bytes;
    }
    return std::nullopt;
}

void progress_file::record(const std::string& workshop, entry_number last) noexcept {
    if (!file_ || workshop.size() > progress_code_bytes) return;
    try {
        const auto [found, is_new] = lines_.try_emplace(workshop, line{end_, 0});
        if (is_new) end_ += progress_line_bytes;
        line& its = found->second;
        if (its.last == last) return;
        const progress_text text = format_progress(workshop, last);
        if (!file_->write_at(its.offset, {text.data(), text.size()})) its.last = last;
    } catch (const std::bad_alloc&) {
        return;  // the next commit tries again
    }
}

boost::system::error_code progress_file::erase(const std::string& workshop) {
    const auto found = lines_.find(workshop);
    if (!file_ || found == lines_.end()) return {};
    const progress_text blank = format_progress("", 0);
    if (const auto failed = file_->write_at(found->second.offset, {blank.data(), blank.size()})) return failed;
    found->second.last = 0;
    return file_->sync();
}

std::optional<open_problem> check_progress(const fs::path& folder) {
    // Read before the database, which a running server advances first.
    auto acknowledged = read_progress(folder);
    std::erase_if(acknowledged, [](const progress_line& one) { return one.workshop.empty(); });
    if (acknowledged.empty()) return std::nullopt;
    const fs::path file = log_file(folder);
    if (std::error_code failed; !fs::exists(file, failed) && !failed)
        return lost_entries(folder, acknowledged.front(), 0);
    sqlite::connection database;
    if (auto problem = open_to_read(database, file)) return problem;
    sqlite::statement query;
    if (query.prepare(database.get(), "select ifnull((select last from workshop where code = ?1), 0)") != SQLITE_OK)
        return trouble(database, file, errno);
    for (const progress_line& one : acknowledged) {
        auto row = query.with(one.workshop);
        if (row.step() != SQLITE_ROW) return trouble(database, file, errno);
        const auto stored = static_cast<entry_number>(row.number(0));
        // A running server may have deleted the workshop meanwhile, or have been writing its line.
        if (stored < one.last && std::ranges::contains(read_progress(folder), one))
            return lost_entries(folder, one, stored);
    }
    return std::nullopt;
}

}  // namespace sawt::log
