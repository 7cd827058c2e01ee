#include "server/log/sqlite_blobs.hpp"

namespace sawt::log::sqlite {

namespace {

constexpr std::int64_t format_with_blobs = 3;
constexpr const char* add_blob_table = R"(
create table blob(workshop text not null, name text not null, bytes blob not null, unique(workshop, name)) strict;
pragma user_version = 3;
)";

}  // namespace

bool has_blob_table(sqlite3* in, int& result) { return number(in, "pragma user_version", result) >= format_with_blobs; }

int ensure_blob_table(sqlite3* in) {
    int result = SQLITE_OK;
    return !has_blob_table(in, result) && result == SQLITE_OK ? run(in, add_blob_table) : result;
}

int read_blob(sqlite3* in, const std::string& workshop, const std::string& name, blob_state& into) {
    int result = SQLITE_OK;
    const char* const sql = has_blob_table(in, result)
        ? "select secrets, (select bytes from blob where workshop = ?1 and name = ?2) from workshop where code = ?1"
        : "select secrets, null, ?2 from workshop where code = ?1";
    statement query;
    if (result == SQLITE_OK) result = query.prepare(in, sql);
    if (result != SQLITE_OK) return result;
    auto row = query.with(workshop, name);
    result = row.step();
    if (result != SQLITE_ROW) return result == SQLITE_DONE ? SQLITE_NOTFOUND : result;
    into.secrets = row.bytes(0);
    if (!row.null(1)) into.bytes = row.bytes(1);
    return SQLITE_OK;
}

int list_blobs(sqlite3* in, const std::string& workshop, std::vector<blob_info>& into) {
    int result = SQLITE_OK;
    if (!has_blob_table(in, result)) return result;
    statement query;
    result = query.prepare(in, "select name, length(bytes) from blob where workshop = ?1 order by name");
    if (result != SQLITE_OK) return result;
    auto rows = query.with(workshop);
    for (result = rows.step(); result == SQLITE_ROW; result = rows.step())
        into.push_back({std::string(rows.bytes(0)), static_cast<std::uint64_t>(rows.number(1))});
    return result == SQLITE_DONE ? SQLITE_OK : result;
}

int write_blob(
    sqlite3* in, const std::string& workshop, const std::string& name, const std::optional<std::string>& bytes) {
    int result = ensure_blob_table(in);
    const char* const sql = bytes ? "insert or replace into blob(workshop, name, bytes) values (?1, ?2, ?3)"
                                  : "delete from blob where workshop = ?1 and name = ?2";
    statement change;
    if (result == SQLITE_OK) result = change.prepare(in, sql);
    if (result != SQLITE_OK) return result;
    return bytes ? change.run(workshop, name, blob{*bytes}) : change.run(workshop, name);
}

int erase_blobs(sqlite3* in, const std::string& workshop) {
    int result = SQLITE_OK;
    if (!has_blob_table(in, result)) return result;
    statement change;
    result = change.prepare(in, "delete from blob where workshop = ?1");
    return result == SQLITE_OK ? change.run(workshop) : result;
}

}  // namespace sawt::log::sqlite
