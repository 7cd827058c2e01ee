#include "server/log/postgres_tables.hpp"

#include "server/log/postgres_log.hpp"

#include <sodium.h>

#include <algorithm>

namespace sawt::log::postgres {

namespace {

namespace errc = boost::system::errc;

// A commit that wrote nothing, or only an unlogged table, does not wait for its quorum; one with confirm() does.
constexpr const char* tables = R"(
    create table log (format int not null, key text not null);
    create table workshop (code text collate "C" primary key, founded bigint generated always as identity, once text unique,
        secrets bytea not null, edition bigint not null default 1, last bigint not null) with (fillfactor = 20);
    create table batch (workshop text collate "C", first bigint, leaves bytea not null,
        lines bytea not null, primary key (workshop, first));
    alter table batch alter leaves set storage external;
    create unlogged table present (node text, workshop text collate "C", who text not null, said timestamptz not null,
        primary key (workshop, node));
    create function confirm() returns void language plpgsql
        as $$ begin perform pg_logical_emit_message(true, 'sawt', ''::text); end $$)";

constexpr std::size_t nonce_bytes = crypto_aead_xchacha20poly1305_ietf_NPUBBYTES;
constexpr std::size_t seal_bytes = nonce_bytes + crypto_aead_xchacha20poly1305_ietf_ABYTES;

std::string public_half(const key_seed& log_key) { return to_text(note_signer("sawt", log_key).key()); }

const unsigned char* raw(std::string_view text) { return reinterpret_cast<const unsigned char*>(text.data()); }

}  // namespace

bool has_tables(connection& in) {
    return in.ask(
                 "select exists (select from pg_tables where schemaname = current_setting('search_path') and tablename = 'log')")
               .number(0, 0) != 0;
}

void make_tables(connection& in, const std::string& schema, const key_seed& log_key) {
    in.run("begin; set local lock_timeout = '30s'; select pg_advisory_xact_lock(hashtext('sawt makes its tables'))");
    if (!has_tables(in)) {
        // "if not exists" would still need the right to create schemas.
        if (in.ask("select to_regnamespace($1::text) is null", {schema}).number(0, 0) != 0)
            in.run("create schema " + schema);
        in.run(tables);
        // lz4 is faster than the default method, but PostgreSQL can be built without it.
        if (in.ask("select 'lz4' = any (enumvals) from pg_settings where name = 'default_toast_compression'")
                .number(0, 0) != 0)
            in.run("alter table batch alter lines set compression lz4");
        in.ask("insert into log values (1, $1::text)", {public_half(log_key)});  // the first blob raises the format
    }
    in.run("commit");
}

void check_format(std::uint64_t found) {
    if (found > postgres_format)
        throw failure(errc::not_supported,
            "the database was written by a newer version of Sawt (format " + std::to_string(found) +
                ", this one supports " + std::to_string(postgres_format) + "): run that version",
            true);
}

void check_tables(connection& in, const key_seed& log_key) {
    const rows found = in.ask("select format, key from log");
    check_format(found.number(0, 0));
    if (found.bytes(0, 1) != public_half(log_key))
        throw failure(errc::permission_denied,
            "the log in this database is signed with another key: copy the files log-key and admin-key from the data folder of a node that serves it into this one's",
            true);
}

void read_entries(connection& in, const std::string& workshop, entry_number from, entry_number until,
    const std::function<void(stored_entry&&)>& give) {
    const auto damage = [&] {
        if (was_deleted(in, workshop))
            return failure(errc::no_such_file_or_directory, "workshop " + workshop + " was deleted");
        return failure(errc::illegal_byte_sequence,
            "entry " + std::to_string(from) + " of workshop " + workshop + " is damaged or missing: restore a backup",
            true);
    };
    constexpr entry_number helping = 4096;  // chosen: about a megabyte
    while (from <= until) {
        const entry_number before = from;
        // Not max(first): planned while the table is small, that reads every earlier row until the table is analysed.
        const rows found =
            in.ask(R"(select first, leaves, lines from batch where workshop = $1::text and first <= $3::text::bigint
            and first >= (select first from batch where workshop = $1 and first <= $2::text::bigint
                order by first desc limit 1) order by first)",
                {workshop, std::to_string(from), std::to_string(std::min(until, from + helping))});
        for (int row = 0; row < found.size(); ++row) {
            std::string_view leaves = found.bytes(row, 1), lines = found.bytes(row, 2);
            for (entry_number number = found.number(row, 0); leaves.size() >= sizeof(hash) && number <= until;
                 ++number) {
                const std::string_view line = lines.substr(0, lines.find('\n'));
                if (number >= from) {
                    stored_entry one{number, {}, std::string(line)};
                    std::copy_n(leaves.begin(), sizeof(hash), one.leaf.begin());
                    if (number != from || !one.is_sound()) throw damage();
                    give(std::move(one));
                    ++from;
                }
                leaves.remove_prefix(sizeof(hash));
                lines.remove_prefix(std::min(line.size() + 1, lines.size()));
            }
        }
        if (from == before) throw damage();
    }
}

hash leaf_at(connection& in, const std::string& workshop, entry_number entry) {
    const rows found =
        in.ask(R"(select substring(leaves from ($2::text::bigint - first)::int * 32 + 1 for 32) from batch
        where workshop = $1::text and first <= $2::text::bigint order by first desc limit 1)",
            {workshop, std::to_string(entry)});
    hash leaf{};
    if (found.size() == 1) std::ranges::copy(found.bytes(0, 0), leaf.begin());
    return leaf;
}

std::string sealed(const std::string& secrets, const std::string& workshop, const key_seed& log_key) {
    std::string bytes(secrets.size() + seal_bytes, '\0');
    randombytes_buf(bytes.data(), nonce_bytes);
    crypto_aead_xchacha20poly1305_ietf_encrypt(reinterpret_cast<unsigned char*>(bytes.data()) + nonce_bytes, nullptr,
        raw(secrets), secrets.size(), raw(workshop), workshop.size(), nullptr, raw(bytes),
        common_key(log_key, "secrets").data());
    return bytes;
}

std::string unsealed(std::string_view bytes, const std::string& workshop, const key_seed& log_key) {
    std::string secrets(std::max(bytes.size(), seal_bytes) - seal_bytes, '\0');
    if (bytes.size() < seal_bytes ||
        crypto_aead_xchacha20poly1305_ietf_decrypt(reinterpret_cast<unsigned char*>(secrets.data()), nullptr, nullptr,
            raw(bytes) + nonce_bytes, bytes.size() - nonce_bytes, raw(workshop), workshop.size(), raw(bytes),
            common_key(log_key, "secrets").data()) != 0)
        throw failure(
            errc::illegal_byte_sequence, "the keys of workshop " + workshop + " are damaged: restore a backup", true);
    return secrets;
}

}  // namespace sawt::log::postgres
