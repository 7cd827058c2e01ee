#include "server/log/sqlite_directory.hpp"

#include "server/log/sqlite_blobs.hpp"

namespace sawt::log::sqlite {

namespace {

constexpr std::int64_t format_with_directory = 4;
constexpr const char* add_directory_table = R"(
create table directory(body text not null) strict;
insert into directory values ('');
pragma user_version = 4;
)";

bool has_directory_table(sqlite3* in, int& result) {
    return number(in, "pragma user_version", result) >= format_with_directory;
}

}  // namespace

int read_directory(sqlite3* in, std::string& into) {
    int result = SQLITE_OK;
    if (!has_directory_table(in, result)) return result;
    statement query;
    result = query.prepare(in, "select body from directory");
    if (result != SQLITE_OK) return result;
    auto row = query.with();
    result = row.step();
    if (result != SQLITE_ROW) return result == SQLITE_DONE ? SQLITE_CORRUPT : result;
    into = row.bytes(0);
    return SQLITE_OK;
}

int write_directory(sqlite3* in, const std::string& text) {
    int result = ensure_blob_table(in);  // a format has all the tables of earlier ones
    if (result == SQLITE_OK && !has_directory_table(in, result) && result == SQLITE_OK)
        result = run(in, add_directory_table);
    statement change;
    if (result == SQLITE_OK) result = change.prepare(in, "update directory set body = ?1");
    return result == SQLITE_OK ? change.run(text) : result;
}

}  // namespace sawt::log::sqlite
