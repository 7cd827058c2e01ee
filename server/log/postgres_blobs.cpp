// The table `blob` of a shared log. The transaction that stores the first blob creates the table and raises the
// database to format 2, which releases whose backups would leave out blobs refuse to open.
#include "server/log/postgres_node.hpp"

namespace sawt::log::postgres {

namespace {

constexpr std::uint64_t format_with_blobs = 2;

// Images and ciphertext do not compress.
constexpr const char* add_blob_table = R"(
    create table blob (workshop text collate "C", name text collate "C", bytes bytea not null, primary key (workshop, name));
    alter table blob alter bytes set storage external)";

failure unknown_workshop(const std::string& code) {
    return {boost::system::errc::no_such_file_or_directory, "there is no workshop " + code};
}

// Both parts come from one statement, and so from one snapshot.
blob_state read_blob(connection& in, const std::string& workshop, const std::string& name, const key_seed& log_key) {
    const rows plain = in.ask("select secrets, format from workshop, log where code = $1::text", {workshop});
    if (plain.size() == 0) throw unknown_workshop(workshop);
    if (plain.number(0, 1) < format_with_blobs) return {unsealed(plain.bytes(0, 0), workshop, log_key), std::nullopt};
    const rows found = in.ask(R"(select secrets, bytes is not null, bytes from workshop
        left join blob on blob.workshop = code and name = $2::text where code = $1::text)",
        {workshop, name});
    if (found.size() == 0) throw unknown_workshop(workshop);
    blob_state state{unsealed(found.bytes(0, 0), workshop, log_key), std::nullopt};
    if (found.number(0, 1) != 0) state.bytes = found.bytes(0, 2);
    return state;
}

}  // namespace

// Of nodes that migrate at once, one updates the row. The others wait for its commit, and then match nothing.
void ensure_blob_table(connection& in) {
    if (has_blob_table(in)) return;
    if (in.ask("update log set format = 2 where format < 2 returning format").size() == 1) in.run(add_blob_table);
}

void write_blob(connection& in, const std::string& workshop, const std::string& name, std::string_view bytes) {
    ensure_blob_table(in);
    in.ask(R"(insert into blob values ($1::text, $2::text, $3::bytea)
        on conflict (workshop, name) do update set bytes = excluded.bytes where blob.bytes <> excluded.bytes)",
        {workshop, name, bytes});
}

bool has_blob_table(connection& in) {
    const std::uint64_t format = in.ask("select format from log").number(0, 0);
    check_format(format);
    return format >= format_with_blobs;
}

// Takes no lock that ballots need, so other nodes go on appending while the bytes travel.
boost::system::result<void> node::put_blob(
    const std::string& workshop, const std::string& name, std::string_view bytes) {
    return write_confirmed([&](connection& link) {
        if (link.ask("select from workshop where code = $1::text for key share", {workshop}).size() == 0)
            throw unknown_workshop(workshop);
        write_blob(link, workshop, name, bytes);
    });
}

boost::system::result<void> node::change_blob(
    const std::string& workshop, const std::string& name, const blob_change& change) {
    return write_confirmed([&](connection& link) {
        link.ask("select from workshop where code = $1::text for no key update", {workshop});
        const blob_state before = read_blob(link, workshop, name, where_.log_key);
        blob_state after = before;
        change(after);
        if (after.secrets != before.secrets)
            link.ask("update workshop set secrets = $2::bytea, edition = edition + 1 where code = $1::text",
                {workshop, sealed(after.secrets, workshop, where_.log_key)});
        if (after.bytes == before.bytes) return;
        if (after.bytes) return write_blob(link, workshop, name, *after.bytes);
        link.ask("delete from blob where workshop = $1::text and name = $2::text", {workshop, name});
    });
}

// Even a write that changes nothing waits for a quorum: what it found may be on one disk only.
boost::system::result<void> node::write_confirmed(const std::function<void(connection&)>& write) {
    if (how_ != access::write) return make_error_code(boost::system::errc::read_only_file_system);
    const auto failed = attempt([&] {
        link_->ask("begin");
        need_two_disks(link_->ask("show synchronous_standby_names").bytes(0, 0));
        write(*link_);
        link_->ask("commit");
        catch_up(true);
    });
    if (failed) return failed;
    return {};
}

boost::system::result<blob_state> node::get_blob(const std::string& workshop, const std::string& name) const {
    blob_state state;
    const auto failed = read_blobs([&](connection& link) { state = read_blob(link, workshop, name, where_.log_key); });
    if (failed) return failed;
    return state;
}

boost::system::result<std::vector<blob_info>> node::list_blobs(const std::string& workshop) const {
    std::vector<blob_info> all;
    const auto failed = read_blobs([&](connection& link) {
        if (!has_blob_table(link)) return;
        const rows found =
            link.ask("select name, length(bytes) from blob where workshop = $1::text order by name", {workshop});
        for (int row = 0; row < found.size(); ++row)
            all.push_back({std::string(found.bytes(row, 0)), found.number(row, 1)});
    });
    if (failed) return failed;
    return all;
}

// A connection that was kept may have been closed since its last use, so a failure on it is retried on a new one.
boost::system::error_code node::read_blobs(const std::function<void(connection&)>& read) const {
    std::unique_lock knows(knowing_);
    const server at = primary_;
    knows.unlock();
    const std::scoped_lock reads(reading_blobs_);
    if (blob_link_ && blob_link_to_ != at) blob_link_.reset();
    for (bool is_new = !blob_link_;; is_new = true) {
        try {
            if (!blob_link_) blob_link_.emplace(at, name_ + " blobs", where_.schema);
            blob_link_to_ = at;
            read(*blob_link_);
            return {};
        } catch (const failure& fault) {
            blob_link_.reset();
            if (is_new) return fault.why;
        }
    }
}

}  // namespace sawt::log::postgres
