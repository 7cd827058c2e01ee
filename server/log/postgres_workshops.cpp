// Imports and deletes whole workshops in a shared log. Both can take longer than a node waits for a ballot, so they use
// a connection of their own, and the node then learns of the result as every other node does.
#include "server/log/postgres_node.hpp"

#include <algorithm>

namespace sawt::log::postgres {

namespace {

// The table is created by the first deletion. Earlier versions ignore it, so the format stays the same.
bool has_deleted_table(connection& in) {
    return in.ask(R"(select exists (select from pg_tables
        where schemaname = current_setting('search_path') and tablename = 'deleted'))")
               .number(0, 0) != 0;
}

// Returns the newest entry.
boost::system::result<entry_number> insert_entries(connection& in, const workshop_import& from) {
    constexpr std::size_t row_bytes = std::size_t{64} * 1024;
    entry_number last = from.after;
    std::string lines, leaves;
    std::optional<failure> failed;
    const auto insert_row = [&] {
        if (lines.empty() || failed) return;
        try {
            in.ask("insert into batch values ($1::text, $2::text::bigint, $3::bytea, $4::bytea)",
                {from.code, std::to_string(last + 1 - leaves.size() / sizeof(hash)), leaves, lines});
        } catch (const failure& fault) {
            failed = fault;
        }
        lines.clear();
        leaves.clear();
    };
    const auto unread = from.entries([&](const stored_entry& one) {
        if (failed) return;
        lines.append(lines.empty() ? "" : "\n").append(one.line);
        leaves.append(one.leaf.begin(), one.leaf.end());
        ++last;
        if (lines.size() >= row_bytes) insert_row();
    });
    insert_row();
    if (failed) return failed->why;
    if (unread) return unread;
    return last;
}

boost::system::error_code insert_blobs(connection& in, const workshop_import& from) {
    boost::system::error_code failed;
    const auto unread = from.blobs([&](const std::string& name, const std::optional<std::string>& bytes) {
        try {
            if (!failed && bytes) write_blob(in, from.code, name, *bytes);
            if (!failed && !bytes && has_blob_table(in))
                in.ask("delete from blob where workshop = $1::text and name = $2::text", {from.code, name});
        } catch (const failure& fault) {
            failed = fault.why;
        }
    });
    return failed ? failed : unread;
}

// Within a transaction, which the caller commits on success.
boost::system::error_code insert_workshop(connection& in, const workshop_import& from, const key_seed& log_key) {
    const auto conflict = make_error_code(boost::system::errc::file_exists);
    // First, because the lock on the workshop's row makes its ballots wait, and with them those of other workshops.
    if (const auto failed = insert_blobs(in, from)) return failed;
    if (from.after == 0) {
        const rows made = in.ask(
            "insert into workshop (code, secrets, last) values ($1::text, '', 0) on conflict do nothing returning code",
            {from.code});
        if (made.size() == 0 || was_deleted(in, from.code)) return conflict;
    } else {
        const rows old =
            in.ask("select last, secrets from workshop where code = $1::text for no key update", {from.code});
        if (old.size() == 0 || old.number(0, 0) != from.after) return conflict;
        if (unsealed(old.bytes(0, 1), from.code, log_key) != from.secrets_before) return conflict;
    }
    const auto last = insert_entries(in, from);
    if (!last) return last.error();
    in.ask(
        "update workshop set last = $2::text::bigint, secrets = $3::bytea, edition = edition + 1 where code = $1::text",
        {from.code, std::to_string(*last), sealed(from.secrets, from.code, log_key)});
    return {};
}

}  // namespace

std::vector<std::string> deleted_codes_in(connection& in) {
    std::vector<std::string> codes;
    if (!has_deleted_table(in)) return codes;
    const rows found = in.ask("select code from deleted");
    codes.reserve(static_cast<std::size_t>(found.size()));
    for (int row = 0; row < found.size(); ++row) codes.emplace_back(found.bytes(row, 0));
    return codes;
}

bool was_deleted(connection& in, const std::string& workshop) {
    return has_deleted_table(in) && in.ask("select from deleted where code = $1::text", {workshop}).size() == 1;
}

void finish_deletion(connection& in, const std::string& workshop) {
    in.ask("delete from batch where workshop = $1::text", {workshop});
    if (has_blob_table(in)) in.ask("delete from blob where workshop = $1::text", {workshop});
    in.ask("select pg_advisory_xact_lock(hashtext('sawt makes its tables'))");
    if (!has_deleted_table(in)) in.run(R"(create table deleted (code text collate "C" primary key))");
    in.ask("insert into deleted values ($1::text) on conflict do nothing", {workshop});
}

boost::system::error_code node::import_workshop(const workshop_import& from) {
    if (how_ != access::write) return make_error_code(boost::system::errc::read_only_file_system);
    std::unique_lock knows(knowing_);
    const server at = primary_;
    knows.unlock();
    try {
        connection importing(at, name_ + " imports", where_.schema);
        importing.be_patient();
        importing.ask("begin");
        need_two_disks(importing.ask("show synchronous_standby_names").bytes(0, 0));
        if (const auto refused = insert_workshop(importing, from, where_.log_key)) return refused;
        importing.ask("commit");
    } catch (const failure& fault) {
        return fault.why;
    } catch (const std::bad_alloc&) {
        return make_error_code(boost::system::errc::not_enough_memory);
    }
    return from.finish([&] { return attempt([&] { catch_up(true); }); });
}

boost::system::error_code node::delete_everywhere(const std::string& workshop) {
    if (how_ != access::write) return make_error_code(boost::system::errc::read_only_file_system);
    return attempt([&] {
        connection deleting(link_->to(), name_ + " deletes", where_.schema);
        deleting.be_patient();
        deleting.ask("begin");
        need_two_disks(deleting.ask("show synchronous_standby_names").bytes(0, 0));
        if (deleting.ask("delete from workshop where code = $1::text returning code", {workshop}).size() == 1)
            finish_deletion(deleting, workshop);
        deleting.ask("commit");
        catch_up(true);
    });
}

boost::system::result<std::vector<std::string>> node::deleted_workshops() {
    std::vector<std::string> codes;
    if (const auto failed = attempt([&] { codes = deleted_codes_in(*link_); })) return failed;
    return codes;
}

void node::forget_deleted(const std::vector<std::string>& workshops) {
    for (const std::string& code : workshops) {
        firsts_.erase(code);
        elsewhere_.erase(code);
        {
            const std::scoped_lock knows(knowing_);
            heads_.erase(code);
        }
        if (listener_.told) listener_.told({.workshop = code, .is_deleted = true});
    }
}

}  // namespace sawt::log::postgres
