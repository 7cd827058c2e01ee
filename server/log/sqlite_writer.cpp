#include "server/log/sqlite_writer.hpp"

#include "server/log/sqlite_blobs.hpp"
#include "server/log/sqlite_directory.hpp"

#include <algorithm>
#include <cerrno>
#include <new>
#include <utility>

namespace sawt::log {

namespace {

namespace errc = boost::system::errc;

constexpr int wal_pages_due = 500;  // 4 MB, which is SQLite's own default, copied in 10 to 20 ms

constexpr std::chrono::seconds forgetting_again{1};  // chosen: a try writes and syncs what a checkpoint does

// After these the file is as it was, and trying again later is sound. Everything else (a failed write or sync, a
// damaged page, two entries at one position) leaves in doubt what the file holds.
bool may_pass(int result) {
    const int kind = result & 0xff;
    return kind == SQLITE_BUSY || kind == SQLITE_LOCKED || kind == SQLITE_NOMEM || result == SQLITE_IOERR_NOMEM ||
        kind == SQLITE_TOOBIG;
}

// A row costs SQLite some microseconds, which is most of what a ballot takes here, so those of a crowd share rows.
// Where few come at once each has its own, and pages are filled as well as they can be.
constexpr std::size_t crowd = 32;
constexpr std::size_t row_bytes_most = 64 * 1024;  // a reader of one entry reads its row

std::string_view bytes_of(const hash& leaf) { return {reinterpret_cast<const char*>(leaf.data()), leaf.size()}; }

}  // namespace

sqlite_writer::~sqlite_writer() {
    // Closing copies the write-ahead log into the file. After a failed write that is left to the next start, which
    // checks each page first.
    if (file_ && refusing_) sqlite3_db_config(file_.get(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
}

std::optional<open_problem> sqlite_writer::open(const std::filesystem::path& file) {
    if (auto problem = open_to_write(file_, file)) return problem;
    int result = prepare();
    if (result == SQLITE_OK) result = read_heads();
    if (result != SQLITE_OK) return trouble(file_, file, errno);
    if (auto problem = progress_.open(file.parent_path())) return problem;
    for (const auto& [workshop, its] : heads_)
        if (!its.damaged) progress_.record(workshop, its.last);

    // Checkpoints are made by checkpoint_if_due, since those that SQLite makes by itself keep their errors to
    // themselves.
    const auto note = [](void* pages, sqlite3*, const char*, int in_wal) {
        *static_cast<int*>(pages) = in_wal;
        return SQLITE_OK;
    };
    sqlite3_wal_hook(file_.get(), note, &pages_in_wal_);
    (void)drop_staged();  // of an import that was killed; on a full disk, the next import tries again
    return std::nullopt;
}

int sqlite_writer::prepare() {
    const std::pair<sqlite::statement*, std::string_view> all[] = {
        {&begin_, "begin immediate"},
        {&commit_, "commit"},
        {&rollback_, "rollback"},
        {&insert_, "insert into entry(workshop, entry, leaf, body) values (?1, ?2, ?3, ?4)"},
        {&entries_, "select entry, body from entry where workshop = ?1 order by entry"},
        {&row_of_, "select entry, leaf from entry where workshop = ?1 and entry <= ?2 order by entry desc limit 1"},
        {&move_head_, "update workshop set last = ?2 where code = ?1"},
        {&insert_workshop_, "insert into workshop(code, secrets, last) values (?1, ?2, 1)"},
        {&secrets_of_, "select secrets from workshop where code = ?1"},
        {&replace_secrets_, "update workshop set secrets = ?2 where code = ?1"},
    };
    for (const auto& [made, sql] : all)
        if (const int result = made->prepare(file_.get(), sql); result != SQLITE_OK) return result;
    return SQLITE_OK;
}

int sqlite_writer::read_heads() {
    sqlite::statement asked;
    if (const int result = asked.prepare(file_.get(),
            "select code, last, (select entry + length(leaf) / 32 - 1 from entry where workshop = code order by entry desc limit 1) from workshop");
        result != SQLITE_OK)
        return result;
    auto rows = asked.with();
    int result = rows.step();
    for (; result == SQLITE_ROW; result = rows.step()) {
        head& one = heads_[std::string(rows.bytes(0))];
        one.last = static_cast<entry_number>(rows.number(1));
        one.damaged = rows.number(1) != rows.number(2);
    }
    return result == SQLITE_DONE ? SQLITE_OK : result;
}

boost::system::result<stored_entry> sqlite_writer::found(
    const workshop_record& record, const workshop_made& what, utc_seconds at) {
    const std::scoped_lock lock(mutex_);
    if (refusing_) return errc::make_error_code(errc::io_error);
    if (heads_.contains(record.code)) return errc::make_error_code(errc::file_exists);
    stored_entry first{1, {}, {}};
    head* fresh = nullptr;  // made before the transaction, so that nothing can fail after it
    try {
        append_line(first.line, 1, at, what);
        first.leaf = leaf_hash(first.line);
        fresh = &heads_[record.code];
        fresh->firsts.emplace().add({});
    } catch (const std::bad_alloc&) {
        heads_.erase(record.code);
        return errc::make_error_code(errc::not_enough_memory);
    } catch (const std::exception&) {  // an agenda that is not JSON
        return errc::make_error_code(errc::invalid_argument);
    }
    int result = begin();
    if (result == SQLITE_OK) result = insert_workshop_.run(record.code, record.secrets);
    if (result == SQLITE_OK)
        result =
            insert_.run(record.code, std::int64_t{1}, sqlite::blob{bytes_of(first.leaf)}, sqlite::blob{first.line});
    if (result == SQLITE_OK) result = commit_.run();
    if (result != SQLITE_OK) {
        heads_.erase(record.code);
        return give_up(result);
    }
    fresh->last = 1;
    progress_.record(record.code, 1);
    checkpoint_if_due();
    return first;
}

boost::system::result<void> sqlite_writer::change_secrets(
    const std::string& workshop, const std::function<std::string(const std::string&)>& change) {
    const std::scoped_lock lock(mutex_);
    if (refusing_) return errc::make_error_code(errc::io_error);
    if (!heads_.contains(workshop)) return errc::make_error_code(errc::no_such_file_or_directory);
    std::string wanted;
    int result = begin();
    try {
        if (result == SQLITE_OK) {
            auto row = secrets_of_.with(workshop);
            result = row.step();
            if (result == SQLITE_ROW) {
                wanted = change(std::string(row.bytes(0)));
                result = SQLITE_OK;
            } else if (result == SQLITE_DONE) {
                result = SQLITE_CORRUPT;
            }
        }
    } catch (const std::bad_alloc&) {
        roll_back();
        return errc::make_error_code(errc::not_enough_memory);
    }
    if (result == SQLITE_OK) result = replace_secrets_.run(workshop, wanted);
    if (result == SQLITE_OK) result = commit_.run();
    if (result != SQLITE_OK) return give_up(result);
    forget_replaced();
    return {};
}

boost::system::result<void> sqlite_writer::change_blob(
    const std::string& workshop, const std::string& name, const blob_store::blob_change& change) {
    const std::scoped_lock lock(mutex_);
    if (refusing_) return errc::make_error_code(errc::io_error);
    if (!heads_.contains(workshop)) return errc::make_error_code(errc::no_such_file_or_directory);
    blob_state before, after;
    int result = begin();
    try {
        if (result == SQLITE_OK) result = sqlite::read_blob(file_.get(), workshop, name, before);
        after = before;
        if (result == SQLITE_OK) change(after);
    } catch (const std::bad_alloc&) {
        roll_back();
        return errc::make_error_code(errc::not_enough_memory);
    }
    const bool secrets_change = after.secrets != before.secrets, bytes_change = after.bytes != before.bytes;
    if (result == SQLITE_OK && secrets_change) result = replace_secrets_.run(workshop, after.secrets);
    if (result == SQLITE_OK && bytes_change) result = sqlite::write_blob(file_.get(), workshop, name, after.bytes);
    if (result == SQLITE_OK) result = commit_.run();
    if (result != SQLITE_OK) return give_up(result);
    if (secrets_change || (bytes_change && before.bytes))
        forget_replaced();
    else
        checkpoint_if_due();
    return {};
}

boost::system::result<void> sqlite_writer::change_directory(
    const std::function<std::string(const std::string&)>& change) {
    const std::scoped_lock lock(mutex_);
    if (refusing_) return errc::make_error_code(errc::io_error);
    std::string before, after;
    int result = begin();
    try {
        if (result == SQLITE_OK) result = sqlite::read_directory(file_.get(), before);
        if (result == SQLITE_OK) after = change(before);
    } catch (const std::bad_alloc&) {
        roll_back();
        return errc::make_error_code(errc::not_enough_memory);
    }
    if (result == SQLITE_OK && after != before) result = sqlite::write_directory(file_.get(), after);
    if (result == SQLITE_OK) result = commit_.run();
    if (result != SQLITE_OK) return give_up(result);
    if (after != before) forget_replaced();
    return {};
}

boost::system::result<std::vector<placed>> sqlite_writer::append(std::span<const proposal> batch) {
    const std::scoped_lock lock(mutex_);
    if (const auto why = refusal(batch)) return why;
    std::vector<placed> places;
    if (batch.empty()) return places;
    last_append_ = std::chrono::steady_clock::now();
    std::vector<heads::value_type*> moved;
    const std::size_t row_bytes = batch.size() < crowd ? 0 : row_bytes_most;

    int result = begin();
    try {
        places.resize(batch.size());
        heads::value_type* at = nullptr;
        for (std::size_t i = 0; result == SQLITE_OK && i < batch.size(); ++i) {
            if (at == nullptr || at->first != batch[i].workshop) at = &*heads_.find(batch[i].workshop);
            if (i + 8 < batch.size()) batch[i + 8].what->come();
            if (i + 4 < batch.size()) {
                batch[i + 4].what->come_nearer();
                if (at->second.firsts) at->second.firsts->expect(batch[i + 4].what->once());
            }
            if (!at->second.before) {
                moved.push_back(at);
                at->second.before = at->second.last;
            }
            result = put(batch[i], at->second, row_bytes, places[i]);
        }
        for (auto h = moved.begin(); result == SQLITE_OK && h != moved.end(); ++h) {
            auto& [workshop, its] = **h;
            if (!its.lines.empty()) result = put_row(workshop, its);
            if (result == SQLITE_OK && its.last != its.before)
                result = move_head_.run(workshop, static_cast<std::int64_t>(its.last));
        }
    } catch (const std::bad_alloc&) {
        forget(moved);
        roll_back();
        return errc::make_error_code(errc::not_enough_memory);
    } catch (const std::exception&) {  // an event that has no text form: to_line says so by throwing
        forget(moved);
        roll_back();
        return errc::make_error_code(errc::invalid_argument);
    }
    if (result == SQLITE_OK) result = commit_.run();
    if (result != SQLITE_OK) {
        const auto why = give_up(result);  // at once: it looks at errno
        forget(moved);
        return why;
    }
    for (heads::value_type* one : moved) {
        one->second.before.reset();
        progress_.record(one->first, one->second.last);
    }
    checkpoint_if_due();
    return places;
}

// Its pages are overwritten with zeros, and the write-ahead log is emptied once no reader needs it: what was taken out
// is then gone from the disk as far as a program can say so.
boost::system::error_code sqlite_writer::take_out(const std::string& workshop) {
    const std::scoped_lock lock(mutex_);
    if (refusing_) return errc::make_error_code(errc::io_error);
    if (!heads_.contains(workshop)) return errc::make_error_code(errc::no_such_file_or_directory);
    if (const auto failed = progress_.erase(workshop)) return failed;
    sqlite::statement entries, record;
    int result = sqlite::run(file_.get(), "pragma secure_delete = on");
    if (result == SQLITE_OK) result = entries.prepare(file_.get(), "delete from entry where workshop = ?1");
    if (result == SQLITE_OK) result = record.prepare(file_.get(), "delete from workshop where code = ?1");
    if (result == SQLITE_OK) result = begin();
    if (result == SQLITE_OK) result = entries.run(workshop);
    if (result == SQLITE_OK) result = sqlite::erase_blobs(file_.get(), workshop);
    if (result == SQLITE_OK) result = record.run(workshop);
    if (result == SQLITE_OK) result = commit_.run();
    if (result != SQLITE_OK) return give_up(result);
    heads_.erase(workshop);
    forget_replaced();
    return {};
}

// The batch that moved these heads is not in the log.
void sqlite_writer::forget(std::span<heads::value_type*> moved) {
    for (heads::value_type* one : moved) {
        head& at = one->second;
        at.last = *std::exchange(at.before, std::nullopt);
        while (at.firsts && at.firsts->size() > at.last) at.firsts->take_back();
        at.lines.clear();
        at.leaves.clear();
    }
}

boost::system::error_code sqlite_writer::refusal(std::span<const proposal> batch) const {
    if (refusing_) return errc::make_error_code(errc::io_error);
    for (const auto& p : batch) {
        const auto known = heads_.find(p.workshop);
        if (known == heads_.end()) return errc::make_error_code(errc::no_such_file_or_directory);
        if (known->second.damaged) return errc::make_error_code(errc::illegal_byte_sequence);
    }
    return {};
}

// Lines that cannot be read have no key: a damaged log is found by its readers, and by the server that will not open
// it.
int sqlite_writer::read_firsts(const std::string& workshop, head& of) {
    first_entries firsts;
    auto rows = entries_.with(workshop);
    int result = rows.step();
    for (; result == SQLITE_ROW; result = rows.step()) {
        while (firsts.size() + 1 < static_cast<entry_number>(rows.number(0)) && firsts.size() < of.last) firsts.add({});
        for (std::string_view lines = rows.bytes(1); !lines.empty() && firsts.size() < of.last;) {
            const std::size_t length = std::min(lines.find('\n'), lines.size());
            const auto read = read_entry(lines.substr(0, length));
            const auto* known = std::get_if<entry>(&read);
            const once_digest once = known == nullptr ? once_digest{} : once_of(known->what);
            firsts.add(firsts.find(once) ? once_digest{} : once);
            lines.remove_prefix(std::min(length + 1, lines.size()));
        }
    }
    if (result != SQLITE_DONE) return result;
    while (firsts.size() < of.last) firsts.add({});
    of.firsts = std::move(firsts);
    return SQLITE_OK;
}

int sqlite_writer::put(const proposal& p, head& at, std::size_t row_bytes, placed& into) {
    const once_digest& once = p.what->once();
    if (!at.firsts)
        if (const int result = read_firsts(p.workshop, at); result != SQLITE_OK) return result;
    if (const auto first = at.firsts->find(once)) {
        into = {{*first, {}}, true, p.at, p.what};
        return find_leaf(p.workshop, at, into.at);
    }
    if (!at.lines.empty()) at.lines += '\n';
    const std::size_t begin = at.lines.size();
    append_line(at.lines, at.last + 1, p.at, p.what->what());
    into = {{at.last + 1, leaf_hash(std::string_view(at.lines).substr(begin))}, false, p.at, p.what};
    at.leaves += bytes_of(into.at.leaf);
    at.firsts->add(once);
    ++at.last;
    return at.lines.size() < row_bytes ? SQLITE_OK : put_row(p.workshop, at);
}

// Of an entry in a row, or in the one that is being filled.
int sqlite_writer::find_leaf(const std::string& workshop, const head& in, place& of) {
    const entry_number filling = in.last + 1 - in.leaves.size() / sizeof(hash);
    const auto take = [&of](std::string_view leaves, entry_number first) {
        const std::size_t from = (of.number - first) * sizeof(hash);
        if (leaves.size() < from + sizeof(hash)) return SQLITE_CORRUPT;
        std::copy_n(leaves.begin() + static_cast<std::ptrdiff_t>(from), sizeof(hash), of.leaf.begin());
        return SQLITE_OK;
    };
    if (of.number >= filling) return take(in.leaves, filling);
    auto row = row_of_.with(workshop, static_cast<std::int64_t>(of.number));
    if (const int result = row.step(); result != SQLITE_ROW) return result == SQLITE_DONE ? SQLITE_CORRUPT : result;
    return take(row.bytes(1), static_cast<entry_number>(row.number(0)));
}

int sqlite_writer::put_row(const std::string& workshop, head& of) {
    const entry_number first = of.last + 1 - of.leaves.size() / sizeof(hash);
    const int result =
        insert_.run(workshop, static_cast<std::int64_t>(first), sqlite::blob{of.leaves}, sqlite::blob{of.lines});
    of.lines.clear();
    of.leaves.clear();
    return result;
}

boost::system::error_code sqlite_writer::give_up(int result) {
    const bool full = disk_full(result, errno);
    if (!full && !may_pass(result)) refusing_ = true;
    roll_back();
    return full ? errc::make_error_code(errc::no_space_on_device) : meaning(result);
}

void sqlite_writer::roll_back() {
    // SQLite rolls back by itself after some errors; then there is nothing to do.
    if (!sqlite3_get_autocommit(file_.get()) && rollback_.run() != SQLITE_OK) refusing_ = true;
}

// Copies the write-ahead log into the file now and then, in the pause after a commit, so that it stays small. What was
// committed is on disk already, so a full disk is no matter here; a failed sync is, since the file's own pages are then
// in doubt.
void sqlite_writer::checkpoint_if_due() {
    if (remembering_ && std::chrono::steady_clock::now() - *remembering_ > forgetting_again) return forget_replaced();
    if (pages_in_wal_ < wal_pages_due) return;
    const int result = sqlite3_wal_checkpoint_v2(file_.get(), "main", SQLITE_CHECKPOINT_PASSIVE, nullptr, nullptr);
    if (result != SQLITE_OK && !may_pass(result) && !disk_full(result, errno)) refusing_ = true;
}

// The file's own pages are overwritten (secure_delete); the write-ahead log keeps the older ones until it is emptied.
// Whoever reads in it keeps it from that, and nobody waits for them here: it is tried again behind a later append, and
// at the latest when the log is closed or opened.
void sqlite_writer::forget_replaced() {
    sqlite3_busy_timeout(file_.get(), 0);
    const int result = sqlite3_wal_checkpoint_v2(file_.get(), "main", SQLITE_CHECKPOINT_TRUNCATE, nullptr, nullptr);
    const int system_error = errno;
    sqlite3_busy_timeout(file_.get(), sqlite::patience_ms);
    if (result == SQLITE_OK) {
        remembering_.reset();
        pages_in_wal_ = 0;
        return;
    }
    remembering_ = std::chrono::steady_clock::now();
    if (!may_pass(result) && !disk_full(result, system_error)) refusing_ = true;
}

}  // namespace sawt::log
