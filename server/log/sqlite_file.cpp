#include "server/log/sqlite_file.hpp"

#include "server/log/advice.hpp"
#include "server/platform/file.hpp"
#include "server/platform/file_system.hpp"

#include <cerrno>
#include <string>

namespace sawt::log {

namespace {

namespace errc = boost::system::errc;
namespace fs = std::filesystem;

constexpr std::int64_t our_mark = 0x53415754;  // "SAWT", the application_id by which file(1) and we know the file

constexpr std::int64_t format_without_blobs = 2;

constexpr const char* tables = R"(
create table workshop(code text not null unique, secrets text not null, last integer not null) strict;
create table entry(workshop text not null, entry integer not null, leaf blob not null, body blob not null, unique(workshop, entry)) strict;
)";

struct marks {
    std::int64_t application = 0;
    std::int64_t format = 0;
    std::int64_t objects = 0;  // tables and indexes

    bool fresh() const { return application == 0 && format == 0 && objects == 0; }
};

std::optional<open_problem> read_marks(marks& into, const sqlite::connection& from, const fs::path& file) {
    int result = SQLITE_OK;
    into.application = sqlite::number(from.get(), "pragma application_id", result);
    if (result == SQLITE_OK) into.format = sqlite::number(from.get(), "pragma user_version", result);
    if (result == SQLITE_OK) into.objects = sqlite::number(from.get(), "select count(*) from sqlite_schema", result);
    if ((result & 0xff) == SQLITE_NOTADB)
        return open_problem{
            file.string() + " is not a Sawt log, or its first page is damaged: " + advice(meaning(result))};
    if (result != SQLITE_OK) return trouble(from, file, errno);
    return std::nullopt;
}

std::optional<open_problem> check(const marks& found, const fs::path& file) {
    if (found.application != our_mark)
        return open_problem{file.string() + " is not a Sawt log: choose another folder with --data"};
    if (found.format > sqlite_format)
        return open_problem{file.string() + " was written by a newer version of Sawt (format " +
            std::to_string(found.format) + ", this one supports " + std::to_string(sqlite_format) +
            "): run that version"};
    if (found.format < 1) return open_problem{file.string() + " has an invalid log format"};
    return std::nullopt;
}

std::string mark_format() { return "pragma user_version = " + std::to_string(format_without_blobs); }

int make_tables(sqlite3* in) {
    int result = sqlite::run(in, "begin immediate");
    if (result == SQLITE_OK) result = sqlite::run(in, tables);
    if (result == SQLITE_OK) result = sqlite::run(in, ("pragma application_id = " + std::to_string(our_mark)).c_str());
    if (result == SQLITE_OK) result = sqlite::run(in, mark_format().c_str());
    if (result == SQLITE_OK) result = sqlite::run(in, "commit");
    return result;
}

// SQLITE_MISMATCH where the disk cannot do it.
int to_wal_mode(sqlite3* on) {
    sqlite::statement asked;
    if (const int result = asked.prepare(on, "pragma journal_mode = wal"); result != SQLITE_OK) return result;
    auto answer = asked.with();
    const int result = answer.step();
    if (result != SQLITE_ROW) return result;
    return answer.bytes(0) == "wal" ? SQLITE_OK : SQLITE_MISMATCH;
}

// After a crash the newest commits are in the write-ahead log alone, and maybe only in the kernel's memory: when the
// crash followed a failed sync, the kernel holds those pages for clean and would never write them. They are written
// once more, into the file itself, before anybody is told of them. The log is emptied with it, since a server that
// ended in that moment may have left secrets there that were replaced.
int bring_to_disk(sqlite3* of) {
    int in_log = 0;
    int brought = 0;
    const int result = sqlite3_wal_checkpoint_v2(of, "main", SQLITE_CHECKPOINT_TRUNCATE, &in_log, &brought);
    return (result & 0xff) == SQLITE_BUSY && in_log == brought
        ? SQLITE_OK
        : result;  // a reader kept the log from being emptied, no more
}

// A file on a medium that cannot be written (a backup) is read without the shared memory that readers beside a writer
// need. That is sound only when nothing is left in the write-ahead log, and nobody can be writing.
bool sealed(const fs::path& file) {
    std::error_code ignored;
    const fs::path wal = file.string() + "-wal";
    const bool nothing_left = !fs::exists(wal, ignored) || fs::file_size(wal, ignored) == 0;
    return !platform::is_writable(file.parent_path()) && nothing_left;
}

std::string sealed_uri(const fs::path& file) {
    const std::string name = file.generic_string();
    // An empty host, so that neither a drive letter nor a network path is taken for something else.
    std::string uri = name.starts_with('/') ? "file://" : file.has_root_name() ? "file:///" : "file:";
    for (const char c : name) {
        if (c == '%')
            uri += "%25";
        else if (c == '?')
            uri += "%3f";
        else if (c == '#')
            uri += "%23";
        else
            uri += c;
    }
    return uri + "?immutable=1";
}

}  // namespace

fs::path log_file(const fs::path& folder) { return folder / "sawt.db"; }

open_problem trouble(const sqlite::connection& with, const fs::path& file, int system_error) {
    const int result = sqlite3_extended_errcode(with.get());
    boost::system::error_code why = meaning(result);
    std::string in_words = sqlite3_errmsg(with.get());
    const bool hidden = (result & 0xff) == SQLITE_CANTOPEN &&
        system_error != 0;  // SQLite's word for a file that it cannot open hides the reason
    if (disk_full(result, system_error))
        why = errc::make_error_code(errc::no_space_on_device);
    else if (hidden)
        why = {system_error, boost::system::generic_category()};
    if (hidden) in_words += " (" + why.message() + ")";
    return {"cannot open " + file.string() + ": " + in_words + ": " + advice(why)};
}

std::optional<open_problem> open_to_write(sqlite::connection& into, const fs::path& file) {
    errno = 0;  // what stands there from before would be taken for a reason
    if (sqlite::open(into, file.string(), SQLITE_OPEN_READWRITE) != SQLITE_OK) return trouble(into, file, errno);
    marks found;
    if (auto problem = read_marks(found, into, file)) return problem;
    const bool fresh = found.fresh();
    if (!fresh)
        if (auto problem = check(found, file)) return problem;
    // Measured: a crowd's ballot costs the log's thread about a sixth less than with pages of 4 KiB. A commit writes
    // whole pages, so one that comes alone writes more bytes.
    if (fresh) sqlite::run(into.get(), "pragma page_size = 8192");
    if (const int result = to_wal_mode(into.get()); result == SQLITE_MISMATCH)
        return open_problem{file.string() +
            " is on a disk that does not support a write-ahead log: choose a folder on a local disk with --data"};
    else if (result != SQLITE_OK)
        return trouble(into, file, errno);
    int result = sqlite::run(into.get(), "pragma synchronous = full");
    if (result == SQLITE_OK)
        result = sqlite::run(into.get(), "pragma secure_delete = on");  // of replaced secrets and blobs
    if (result == SQLITE_OK && fresh) result = make_tables(into.get());
    // An earlier version reads one entry a row, and must not write behind rows that hold more.
    if (result == SQLITE_OK && !fresh && found.format < format_without_blobs)
        result = sqlite::run(into.get(), mark_format().c_str());
    if (result == SQLITE_OK) result = bring_to_disk(into.get());
    if (result != SQLITE_OK) return trouble(into, file, errno);
    platform::match_permissions(file.string() + "-wal", file);
    return std::nullopt;
}

std::optional<open_problem> open_to_read(sqlite::connection& into, const fs::path& file, bool looked_at) {
    const bool seal = sealed(file);
    const int flags = SQLITE_OPEN_READONLY | (seal ? SQLITE_OPEN_URI : 0);
    errno = 0;
    if (sqlite::open(into, seal ? sealed_uri(file) : file.string(), flags) != SQLITE_OK)
        return trouble(into, file, errno);
    if (!looked_at) return std::nullopt;
    marks found;
    if (auto problem = read_marks(found, into, file)) return problem;
    if (found.fresh()) return open_problem{file.string() + " has no log yet: give a server's data folder with --data"};
    return check(found, file);
}

bool disk_full(int result, int system_error) {
    if ((result & 0xff) == SQLITE_FULL) return true;
    // Full by quota or by a limit on file sizes; or the shared index of the write-ahead log could not grow.
    const bool writing =
        result == SQLITE_IOERR_WRITE || result == SQLITE_IOERR_SHMSIZE || result == SQLITE_IOERR_TRUNCATE;
    return writing && platform::is_out_of_space(system_error);
}

boost::system::error_code meaning(int result) {
    switch (result & 0xff) {
        case SQLITE_OK:
        case SQLITE_DONE:
        case SQLITE_ROW: return {};
        case SQLITE_CORRUPT:
        case SQLITE_NOTADB:
        case SQLITE_CONSTRAINT: return errc::make_error_code(errc::illegal_byte_sequence);
        case SQLITE_NOTFOUND: return errc::make_error_code(errc::no_such_file_or_directory);
        case SQLITE_FULL: return errc::make_error_code(errc::no_space_on_device);
        case SQLITE_NOMEM: return errc::make_error_code(errc::not_enough_memory);
        case SQLITE_BUSY:
        case SQLITE_LOCKED: return errc::make_error_code(errc::device_or_resource_busy);
        case SQLITE_READONLY: return errc::make_error_code(errc::read_only_file_system);
        default: return errc::make_error_code(errc::io_error);
    }
}

}  // namespace sawt::log
