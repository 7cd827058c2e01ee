// Stores an imported workshop in SQLite.
#include "server/log/sqlite_blobs.hpp"
#include "server/log/sqlite_writer.hpp"

#include <new>

namespace sawt::log {

int sqlite_writer::import_secrets(const workshop_import& from) {
    if (from.after == 0) return insert_workshop_.run(from.code, from.secrets(""));
    std::string stored;
    {
        auto row = secrets_of_.with(from.code);
        if (const int result = row.step(); result != SQLITE_ROW) return result == SQLITE_DONE ? SQLITE_CORRUPT : result;
        stored = row.bytes(0);
    }
    return replace_secrets_.run(from.code, from.secrets(stored));
}

// Rolls back if it fails.
boost::system::error_code sqlite_writer::import_content(const workshop_import& from, head& grown) {
    constexpr std::size_t row_bytes = std::size_t{64} * 1024;
    boost::system::error_code failed;
    // give_up reads errno, so it is called at once.
    const auto check = [&](int result) {
        if (result != SQLITE_OK) failed = give_up(result);
    };
    const auto add_entry = [&](const stored_entry& one) {
        if (failed) return;
        grown.lines.append(grown.lines.empty() ? "" : "\n").append(one.line);
        grown.leaves.append(one.leaf.begin(), one.leaf.end());
        ++grown.last;
        if (grown.lines.size() >= row_bytes) check(put_row(from.code, grown));
    };
    const auto add_blob = [&](const std::string& name, const std::optional<std::string>& bytes) {
        if (!failed) check(sqlite::write_blob(file_.get(), from.code, name, bytes));
    };
    check(begin());
    if (!failed) check(import_secrets(from));
    auto unread = failed ? failed : from.entries(add_entry);
    if (!failed && !unread) unread = from.blobs(add_blob);
    if (unread) {
        roll_back();
        return unread;
    }
    if (!failed && !grown.lines.empty()) check(put_row(from.code, grown));
    if (!failed) check(move_head_.run(from.code, static_cast<std::int64_t>(grown.last)));
    if (!failed) check(commit_.run());
    return failed;
}

boost::system::error_code sqlite_writer::import_workshop(const workshop_import& from) {
    using boost::system::errc::errc_t;
    const std::scoped_lock lock(mutex_);
    if (refusing_) return make_error_code(errc_t::io_error);
    const auto known = heads_.find(from.code);
    if ((known == heads_.end() ? 0 : known->second.last) != from.after) return make_error_code(errc_t::file_exists);
    if (known != heads_.end() && known->second.damaged) return make_error_code(errc_t::illegal_byte_sequence);

    head grown;
    grown.last = from.after;
    boost::system::error_code failed;
    try {
        heads_[from.code];  // so that nothing can fail after the commit
        failed = import_content(from, grown);
    } catch (const std::bad_alloc&) {
        roll_back();
        failed = make_error_code(errc_t::not_enough_memory);
    }
    if (failed) {
        if (from.after == 0) heads_.erase(from.code);
        return failed;
    }
    heads_.at(from.code) = std::move(grown);
    forget_replaced();
    return {};
}

}  // namespace sawt::log
