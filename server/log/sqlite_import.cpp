// Stores an imported workshop in SQLite, which has one writer at a time. So that ballots need not wait, its rows are
// staged in small transactions under a code that no workshop has. One last transaction gives them the real code.
// Images are too large even for that. Nothing refers to them yet, so they get their real place at once, and a marker by
// which they are removed if the import does not finish.
#include "server/log/sqlite_blobs.hpp"
#include "server/log/sqlite_writer.hpp"
#include "server/log/stored_images.hpp"

#include <algorithm>
#include <cerrno>
#include <new>
#include <thread>
#include <tuple>
#include <utility>

namespace sawt::log {

namespace {

// As long as a join code, so that SQLite renames a row in place and writes only its first page.
constexpr const char* staging_code = "import";

// A marker is a blob with the name of its image, and the code of that image's workshop as its bytes.
constexpr const char* marker_code = "imported image";

// Ballots share the disk, so while they arrive, an import uses it for only a tenth of the time.
constexpr int pause_factor = 9;
constexpr std::chrono::milliseconds pause_max{250};

template <class... Values> int run_once(sqlite3* in, const std::string& sql, const Values&... values) {
    sqlite::statement change;
    const int result = change.prepare(in, sql);
    return result == SQLITE_OK ? change.run(values...) : result;
}

std::vector<std::string> tables_of_rows(sqlite3* in, int& result) {
    if (sqlite::has_blob_table(in, result)) return {"entry", "blob"};
    return {"entry"};
}

// Gives the staged rows to the workshop, inside the caller's transaction.
int adopt_staged_rows(sqlite3* file, const std::string& code, const std::vector<std::string>& erased) {
    int result = SQLITE_OK;
    for (const std::string& name : erased)
        if (result == SQLITE_OK) result = sqlite::write_blob(file, code, name, std::nullopt);
    if (result != SQLITE_OK) return result;
    for (const std::string& table : tables_of_rows(file, result))
        if (result == SQLITE_OK)
            result = run_once(file, "update or replace " + table + " set workshop = ?1 where workshop = ?2", code,
                std::string_view(staging_code));
    return result == SQLITE_OK ? sqlite::erase_blobs(file, marker_code) : result;
}

}  // namespace

// Staged rows need not survive a crash, so they are synced by the checkpoint, while ballots are being written.
boost::system::error_code sqlite_writer::stage(const std::function<int()>& write) {
    std::unique_lock lock(mutex_);
    const auto began = std::chrono::steady_clock::now();
    const bool is_busy = began - last_append_ < std::chrono::seconds(1);
    if (refusing_) return make_error_code(boost::system::errc::io_error);
    boost::system::error_code failed;
    try {
        int result = sqlite::run(file_.get(), "pragma synchronous = normal");
        if (result == SQLITE_OK) result = begin();
        if (result == SQLITE_OK) result = write();
        if (result == SQLITE_OK) result = commit_.run();
        if (result != SQLITE_OK) failed = give_up(result);
    } catch (const std::bad_alloc&) {
        roll_back();
        failed = make_error_code(boost::system::errc::not_enough_memory);
    }
    if (sqlite::run(file_.get(), "pragma synchronous = full") != SQLITE_OK) refusing_ = true;
    if (failed) return failed;
    if (!checkpoints_) {
        checkpoint_if_due();
        return {};
    }
    lock.unlock();
    const int result =
        sqlite3_wal_checkpoint_v2(checkpoints_.get(), "main", SQLITE_CHECKPOINT_PASSIVE, nullptr, nullptr);
    const int system_error = errno;
    if (is_busy)
        std::this_thread::sleep_for(
            std::min<std::chrono::nanoseconds>(pause_factor * (std::chrono::steady_clock::now() - began), pause_max));
    if (result == SQLITE_OK || (result & 0xff) == SQLITE_BUSY) return {};
    lock.lock();
    errno = system_error;
    return give_up(result);
}

// One row at a time, because deleted pages are overwritten.
boost::system::error_code sqlite_writer::drop_staged() {
    std::unique_lock lock(mutex_);
    int result = SQLITE_OK;
    std::vector<std::string> deletions;
    const auto add = [&](const std::string& table, const char* code, const std::string& before) {
        const std::string rows = " from " + table + " where workshop = '" + code + "'";
        const auto count =
            result == SQLITE_OK ? sqlite::number(file_.get(), ("select count(*)" + rows).c_str(), result) : 0;
        deletions.insert(deletions.end(), static_cast<std::size_t>(count),
            before + "delete from " + table + " where rowid = (select min(rowid)" + rows + ")");
    };
    for (const std::string& table : tables_of_rows(file_.get(), result)) {
        add(table, staging_code, "");
        if (table == "blob")
            add(table, marker_code,
                std::string("delete from blob where (workshop, name) = (select cast(bytes as text), name from blob "
                            "where workshop = '") +
                    marker_code + "' order by rowid limit 1); ");
    }
    if (result != SQLITE_OK) return meaning(result);
    lock.unlock();
    for (const std::string& one : deletions)
        if (const auto failed = stage([&] { return sqlite::run(file_.get(), one.c_str()); })) return failed;
    return {};
}

boost::system::error_code sqlite_writer::stage_import(
    const workshop_import& from, head& grown, std::vector<std::string>& erased) {
    constexpr std::size_t row_bytes = std::size_t{64} * 1024;
    boost::system::error_code failed = drop_staged();
    const auto stage_row = [&] { failed = stage([&] { return put_row(staging_code, grown); }); };
    const auto add_entry = [&](const stored_entry& one) {
        if (failed) return;
        grown.lines.append(grown.lines.empty() ? "" : "\n").append(one.line);
        grown.leaves.append(one.leaf.begin(), one.leaf.end());
        ++grown.last;
        if (grown.lines.size() >= row_bytes) stage_row();
    };
    const auto add_blob = [&](const std::string& name, const std::optional<std::string>& bytes) {
        if (!bytes) erased.push_back(name);
        if (!bytes || failed) return;
        failed = stage([&] {
            if (!is_image_blob(name)) return sqlite::write_blob(file_.get(), staging_code, name, bytes);
            const int result = sqlite::write_blob(file_.get(), marker_code, name, from.code);
            return result == SQLITE_OK ? sqlite::write_blob(file_.get(), from.code, name, bytes) : result;
        });
    };
    auto unread = failed ? failed : from.entries(add_entry);
    if (!failed && !unread && !grown.lines.empty()) stage_row();
    if (!failed && !unread) unread = from.blobs(add_blob);
    return failed ? failed : unread;
}

boost::system::error_code sqlite_writer::publish_import(
    const workshop_import& from, entry_number last, const std::vector<std::string>& erased) {
    using boost::system::errc::errc_t;
    const std::scoped_lock lock(mutex_);
    if (refusing_) return make_error_code(errc_t::io_error);
    const auto known = heads_.find(from.code);
    if ((known == heads_.end() ? 0 : known->second.last) != from.after) return make_error_code(errc_t::file_exists);
    if (known != heads_.end() && known->second.damaged) return make_error_code(errc_t::illegal_byte_sequence);
    if (known != heads_.end()) {
        auto row = secrets_of_.with(from.code);
        if (const int result = row.step(); result != SQLITE_ROW)
            return meaning(result == SQLITE_DONE ? SQLITE_CORRUPT : result);
        if (row.bytes(0) != from.secrets_before) return make_error_code(errc_t::file_exists);
    }

    boost::system::error_code failed;
    try {
        heads_[from.code];  // so that nothing can fail after the commit
        int result = begin();
        if (result == SQLITE_OK)
            result = (from.after == 0 ? insert_workshop_ : replace_secrets_).run(from.code, from.secrets);
        if (result == SQLITE_OK) result = adopt_staged_rows(file_.get(), from.code, erased);
        if (result == SQLITE_OK) result = move_head_.run(from.code, static_cast<std::int64_t>(last));
        if (result == SQLITE_OK) result = commit_.run();
        if (result != SQLITE_OK) failed = give_up(result);
    } catch (const std::bad_alloc&) {
        roll_back();
        failed = make_error_code(errc_t::not_enough_memory);
    }
    if (failed) {
        if (from.after == 0) heads_.erase(from.code);
        return failed;
    }
    heads_.at(from.code) = {};
    heads_.at(from.code).last = last;
    progress_.record(from.code, last);
    forget_replaced();
    return {};
}

boost::system::error_code sqlite_writer::import_workshop(const workshop_import& from) {
    head grown;
    grown.last = from.after;
    std::vector<std::string> erased;
    boost::system::error_code failed;
    try {
        int result = sqlite::open(checkpoints_, sqlite3_db_filename(file_.get(), "main"), SQLITE_OPEN_READWRITE);
        // Reading makes the connection find the write-ahead log.
        if (result == SQLITE_OK)
            result = sqlite::run(checkpoints_.get(), "pragma synchronous = full; pragma user_version");
        failed = result == SQLITE_OK ? stage_import(from, grown, erased) : meaning(result);
        if (!failed) failed = from.finish([&] { return publish_import(from, grown.last, erased); });
        if (failed) std::ignore = drop_staged();
    } catch (const std::bad_alloc&) {
        failed = make_error_code(boost::system::errc::not_enough_memory);
    }
    checkpoints_.reset();
    return failed;
}

}  // namespace sawt::log
