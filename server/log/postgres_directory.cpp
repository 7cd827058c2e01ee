// The table `directory` of a shared log, which has one row, encrypted like a workshop's secrets. The transaction that
// first writes it creates the table and raises the database to format 3.
#include "server/log/postgres_node.hpp"

namespace sawt::log::postgres {

namespace {

constexpr std::uint64_t format_with_directory = 3;
constexpr const char* directory_name = "directory";  // in place of a workshop's code

bool has_directory_table(connection& in) {
    return in.ask("select format from log").number(0, 0) >= format_with_directory;
}

std::string read_directory(connection& in, const key_seed& log_key) {
    if (!has_directory_table(in)) return {};
    return unsealed(in.ask("select body from directory").bytes(0, 0), directory_name, log_key);
}

}  // namespace

boost::system::result<std::string> node::directory() const {
    std::string text;
    if (const auto failed = read_blobs([&](connection& link) { text = read_directory(link, where_.log_key); }))
        return failed;
    return text;
}

boost::system::result<void> node::change_directory(const std::function<std::string(const std::string&)>& change) {
    const auto written = write_confirmed([&](connection& link) {
        link.ask("select from log for no key update");
        const std::string before = read_directory(link, where_.log_key), after = change(before);
        if (after == before) return;
        ensure_blob_table(link);  // a format has all the tables of earlier ones
        if (link.ask("update log set format = 3 where format < 3 returning format").size() == 1)
            link.run(
                "create table directory (edition bigint not null, body bytea not null);"
                "insert into directory values (0, '')");
        link.ask("update directory set edition = edition + 1, body = $1::bytea",
            {sealed(after, directory_name, where_.log_key)});
    });
    if (!written) return written;
    if (const auto failed = attempt([&] { report_directory(); })) return failed;
    return {};
}

void node::report_directory() {
    if (!listener_.directory || (directory_edition_ == 0 && !has_directory_table(*link_))) return;
    const rows newer = link_->ask(
        "select edition, body from directory where edition <> $1::text::bigint", {std::to_string(directory_edition_)});
    if (newer.size() == 0) return;
    listener_.directory(unsealed(newer.bytes(0, 1), directory_name, where_.log_key));
    directory_edition_ = newer.number(0, 0);
}

}  // namespace sawt::log::postgres
