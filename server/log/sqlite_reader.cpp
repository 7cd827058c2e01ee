#include "server/log/sqlite_reader.hpp"

#include "server/log/sqlite_blobs.hpp"
#include "server/log/sqlite_directory.hpp"

#include <algorithm>
#include <cerrno>

namespace sawt::log {

namespace {

namespace errc = boost::system::errc;

// Chosen: a few hundred kilobytes a time, and one large entry (an agenda) ends the helping.
constexpr std::size_t helping_entries_max = 1024;
constexpr std::size_t helping_bytes_max = 512 * 1024;

}  // namespace

std::optional<open_problem> sqlite_reader::open(const std::filesystem::path& file, bool looked_at) {
    if (auto problem = open_to_read(file_, file, looked_at)) return problem;
    int result = workshops_.prepare(file_.get(), "select code, secrets, last from workshop order by rowid");
    if (result == SQLITE_OK)
        result = end_.prepare(file_.get(),
            "select (select last from workshop where code = ?1), (select entry + length(leaf) / 32 - 1 from entry where workshop = ?1 order by entry desc limit 1)");
    if (result == SQLITE_OK)
        result =
            entries_.prepare(file_.get(), R"(select entry, leaf, body from entry where workshop = ?1 and entry <= ?3
              and entry >= ifnull((select max(entry) from entry where workshop = ?1 and entry <= ?2), ?2) order by entry)");
    // From one workshop's entries to the next one's by the index, so that it takes no longer for long logs.
    // Those of "import" are being staged (sqlite_import.cpp).
    if (result == SQLITE_OK)
        result = orphans_.prepare(file_.get(), R"(with recursive codes(code) as (select min(workshop) from entry
              union all select (select min(workshop) from entry where workshop > codes.code) from codes where codes.code is not null)
            select 1 from codes where code is not null and code <> 'import' and code not in (select code from workshop) limit 1)");
    if (result != SQLITE_OK) return trouble(file_, file, errno);
    return std::nullopt;
}

boost::system::result<std::vector<workshop_record>> sqlite_reader::workshops() {
    std::vector<workshop_record> all;
    auto rows = workshops_.with();
    int result = rows.step();
    for (; result == SQLITE_ROW; result = rows.step())
        all.push_back(
            {std::string(rows.bytes(0)), std::string(rows.bytes(1)), {}, static_cast<entry_number>(rows.number(2))});
    if (result != SQLITE_DONE) return meaning(result);
    // Entries whose workshop is not there: it was lost, and nobody may take that for a workshop that never was.
    auto orphan = orphans_.with();
    result = orphan.step();
    if (result == SQLITE_ROW) return errc::make_error_code(errc::illegal_byte_sequence);
    if (result != SQLITE_DONE) return meaning(result);
    return all;
}

boost::system::result<std::string> sqlite_reader::directory() {
    std::string text;
    if (const auto failed = meaning(sqlite::read_directory(file_.get(), text))) return failed;
    return text;
}

boost::system::result<std::uint64_t> sqlite_reader::follow(const std::string& workshop, entry_number from,
    std::uint64_t most, const std::function<void(stored_entry&&)>& give) {
    const auto ends = end_of(workshop);
    if (ends.has_error()) return ends.error();
    const bool whole = ends->told == ends->there;
    const entry_number last = std::max(ends->told, ends->there);
    const entry_number first = std::max<entry_number>(from, 1);
    const entry_number until = most < last && first + most - 1 < last ? first + most - 1 : last;

    std::vector<stored_entry> helping;
    entry_number next = first;
    while (next <= until && most > 0) {
        helping.clear();
        const int result = read_some(workshop, next, until, helping);
        for (auto& e : helping) {
            if (e.number != next || !e.is_sound()) return errc::make_error_code(errc::illegal_byte_sequence);
            ++next;
            give(std::move(e));
        }
        if (result != SQLITE_ROW && result != SQLITE_DONE) return meaning(result);
        if (result == SQLITE_DONE && next <= until)
            return errc::make_error_code(errc::illegal_byte_sequence);  // the rest is not there
    }
    if (!whole && next > last) return errc::make_error_code(errc::illegal_byte_sequence);
    return next - first;
}

// In one transaction, because the first blob may be stored between reading the format and reading the secrets.
boost::system::result<blob_state> sqlite_reader::get_blob(const std::string& workshop, const std::string& name) {
    if (const int result = sqlite::run(file_.get(), "begin"); result != SQLITE_OK) return meaning(result);
    const auto end_transaction = [](sqlite3* on) { sqlite::run(on, "rollback"); };
    const std::unique_ptr<sqlite3, decltype(end_transaction)> transaction(file_.get(), end_transaction);
    blob_state state;
    if (const int result = sqlite::read_blob(file_.get(), workshop, name, state); result != SQLITE_OK)
        return meaning(result);
    return state;
}

boost::system::result<std::vector<blob_info>> sqlite_reader::list_blobs(const std::string& workshop) {
    std::vector<blob_info> all;
    if (const int result = sqlite::list_blobs(file_.get(), workshop, all); result != SQLITE_OK) return meaning(result);
    return all;
}

boost::system::result<sqlite_reader::end> sqlite_reader::end_of(const std::string& workshop) {
    auto row = end_.with(workshop);
    if (const int result = row.step(); result != SQLITE_ROW) return meaning(result);
    return end{static_cast<entry_number>(row.number(0)), static_cast<entry_number>(row.number(1))};
}

int sqlite_reader::read_some(
    const std::string& workshop, entry_number from, entry_number until, std::vector<stored_entry>& into) {
    auto rows = entries_.with(workshop, static_cast<std::int64_t>(from), static_cast<std::int64_t>(until));
    std::size_t bytes = 0;
    int result = SQLITE_ROW;
    while (into.size() < helping_entries_max && bytes < helping_bytes_max && (result = rows.step()) == SQLITE_ROW) {
        const std::string_view leaves = rows.bytes(1);
        std::string_view lines = rows.bytes(2);
        bytes += lines.size();
        const auto first = static_cast<entry_number>(rows.number(0));
        const entry_number behind = first + std::max<std::size_t>(1, leaves.size() / sizeof(hash));
        for (entry_number number = first; number != behind && number <= until; ++number) {
            // The last one has what is left, so that more lines than leaves are no sound entry.
            const std::size_t length = std::min(number + 1 == behind ? lines.npos : lines.find('\n'), lines.size());
            if (number >= from) {
                stored_entry& e = into.emplace_back();
                e.number = number;
                const std::string_view leaf =
                    leaves.substr(std::min<std::size_t>((number - first) * sizeof(hash), leaves.size()), sizeof(hash));
                if (leaf.size() == e.leaf.size())
                    std::copy(leaf.begin(), leaf.end(), e.leaf.begin());  // else it stays zero, which is no line's hash
                e.line = lines.substr(0, length);
            }
            lines.remove_prefix(std::min(length + 1, lines.size()));
        }
    }
    return result;
}

}  // namespace sawt::log
