// libpq with a time limit on every answer, and the search for the server that is the primary now. Every call blocks.
// What goes wrong is thrown as `failure`, which postgres_log turns into the results of its contract.
#pragma once

#include "server/platform/socket_wait.hpp"

#include <boost/system/error_code.hpp>

#include <chrono>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

struct pg_conn;
struct pg_result;

namespace sawt::log::postgres {

struct failure : std::runtime_error {
    failure(boost::system::errc::errc_t kind, const std::string& sentence, bool is_final = false)
        : std::runtime_error(sentence), why(make_error_code(kind)), for_good(is_final) {}
    boost::system::error_code why;
    bool for_good;  // trying again would do harm
};

class rows {
public:
    explicit rows(pg_result* taken = nullptr);
    int size() const;
    std::string_view bytes(int row, int column) const;  // of text or bytea
    std::uint64_t number(int row, int column) const;    // of a boolean, or an integer that is not negative

private:
    std::shared_ptr<pg_result> result_;
};

// A parameter of type text[] or bytea[], in PostgreSQL's binary format.
enum class element_type : std::uint8_t { bytea = 17, text = 25 };  // their OIDs
std::string array_of(element_type type, const std::vector<std::string_view>& elements);

// One server, by libpq's own keywords.
using server = std::map<std::string, std::string>;

// Those that an address names, postgres://sawt@a,b:5433,c/sawt, or leaves to PGHOST or a service file. An address with
// a password in it is refused.
std::vector<server> servers_in(const std::string& address);

// After a failure it is closed by its owner, and never cancelled: a cancelled wait for the quorum answers "committed".
class connection {
public:
    // The server gives up a lock after 2 s; this is a little more, so that its own words come first.
    static constexpr std::chrono::seconds patience{3};

    // `name` is that of the session, `schema` where its tables are. The session does not outlive its node.
    connection(const server& to, const std::string& name, const std::string& schema);

    // One statement, prepared once. Values are text or bytea, as the statement says: `$1::text::bigint`. A warning is
    // a failure.
    rows ask(const char* sql, std::initializer_list<std::string_view> values = {});

    // Several, with nothing in and nothing out.
    void run(const std::string& sql);

    // For what may take long while nobody votes.
    void be_patient() { patience_ = std::chrono::minutes(1); }

    const server& to() const { return to_; }

private:
    void wait(platform::ready_for what, std::chrono::steady_clock::time_point until) const;
    rows answer(int sent);
    [[noreturn]] void fail(boost::system::errc::errc_t kind, std::string_view what) const;

    server to_;
    std::unique_ptr<std::string> warning_ = std::make_unique<std::string>();
    std::unique_ptr<pg_conn, void (*)(pg_conn*)> link_;
    std::map<const char*, std::string> prepared_;
    std::chrono::seconds patience_ = patience;
};

struct primary {
    connection link;
    std::uint32_t timeline = 0;
};

// Of the servers that take writes the one with the highest timeline, and none below `timeline_min`: an old primary may
// live on beside the new one. All are asked at once.
primary newest_primary(
    const std::vector<server>& all, std::uint32_t timeline_min, const std::string& name, const std::string& schema);

}  // namespace sawt::log::postgres
