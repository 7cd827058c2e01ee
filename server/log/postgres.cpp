#include "server/log/postgres.hpp"

#include "server/platform/resolver.hpp"

#include <libpq-fe.h>

#include <algorithm>
#include <array>
#include <future>
#include <optional>

namespace sawt::log::postgres {

namespace {

namespace errc = boost::system::errc;
using std::chrono::steady_clock;

// A node that stands still or is cut off gives back its locks within seconds. Each statement sees what was committed
// before it, whatever the database's own default is; and a warning must not be kept from us.
constexpr const char* session_settings = R"(
    set idle_in_transaction_session_timeout = '2s'; set lock_timeout = '2s'; set client_connection_check_interval = '1s';
    set tcp_keepalives_idle = 2; set tcp_keepalives_interval = 1; set tcp_keepalives_count = 3; set tcp_user_timeout = 5000;
    set synchronous_commit = on; set statement_timeout = 0; set default_transaction_isolation = 'read committed';
    set client_min_messages = warning; set client_encoding = 'UTF8'; set search_path = )";

std::vector<std::string> between_commas(const std::string& text) {
    std::vector<std::string> all(1);
    for (const char letter : text)
        if (letter == ',')
            all.emplace_back();
        else
            all.back() += letter;
    return all;
}

// Takes ownership of libpq's list.
server options_in(PQconninfoOption* list) {
    const std::unique_ptr<PQconninfoOption, void (*)(PQconninfoOption*)> owner(list, &PQconninfoFree);
    server options;
    for (const PQconninfoOption* one = list; one != nullptr && one->keyword != nullptr; ++one)
        if (one->val != nullptr) options[one->keyword] = one->val;
    return options;
}

// The URL's options, completed from the environment and the service file. libpq does that only for a connection, so
// this starts one with an invalid sslmode, which fails before it reaches the network.
server effective_options(const std::string& address) {
    const std::array<const char*, 3> keywords{"dbname", "sslmode", nullptr}, values{address.c_str(), "none", nullptr};
    const std::unique_ptr<pg_conn, void (*)(pg_conn*)> unconnected(
        PQconnectStartParams(keywords.data(), values.data(), 1), &PQfinish);
    return options_in(PQconninfo(unconnected.get()));
}

// libpq stops at the first address that answers, which may be a standby's, so each address counts as a server.
std::vector<server> one_per_address(const std::vector<server>& named) {
    std::vector<std::future<std::vector<std::string>>> lookups;
    for (const server& one : named)
        lookups.push_back(std::async(std::launch::async, [&one] {
            const std::string& host = one.at("host");
            const bool is_socket = host.empty() || host.front() == '/' || host.front() == '@';
            return is_socket || !one.at("hostaddr").empty() ? std::vector<std::string>{} : platform::resolve_host(host);
        }));
    std::vector<server> all;
    for (std::size_t i = 0; i < named.size(); ++i) {
        const std::vector<std::string> addresses = lookups[i].get();
        if (addresses.empty()) all.push_back(named[i]);  // libpq reports a failed lookup
        for (const std::string& address : addresses) all.emplace_back(named[i])["hostaddr"] = address;
    }
    return all;
}

// A prepared statement is missing or already exists only if the session is shared with other clients.
bool shows_shared_session(const pg_result* error) {
    const char* const state = PQresultErrorField(error, PG_DIAG_SQLSTATE);
    return state != nullptr && (std::string_view(state) == "42P05" || std::string_view(state) == "26000");
}

}  // namespace

rows::rows(pg_result* taken) : result_(taken, &PQclear) {}

int rows::size() const { return PQntuples(result_.get()); }

std::string_view rows::bytes(int row, int column) const {
    if (row >= size()) throw failure(errc::illegal_byte_sequence, "a row of Sawt's tables is missing");
    return {PQgetvalue(result_.get(), row, column), static_cast<std::size_t>(PQgetlength(result_.get(), row, column))};
}

std::uint64_t rows::number(int row, int column) const {
    std::uint64_t whole = 0;
    for (const char byte : bytes(row, column)) whole = whole << 8 | static_cast<unsigned char>(byte);
    return whole;
}

std::vector<server> servers_in(const std::string& address) {
    PQconninfoOption* const read = PQconninfoParse(address.c_str(), nullptr);
    if (read == nullptr)
        throw failure(
            errc::invalid_argument, "the database URL is not valid: write it as postgres://sawt@db1,db2,db3/sawt");
    server common = options_in(read);
    if (common.contains("password") || common.contains("sslpassword"))
        throw failure(errc::invalid_argument,
            "other users of this machine can read a password in the database URL: put it in ~/.pgpass, or a file that PGPASSFILE names");
    for (const auto& [keyword, value] : effective_options(address))
        if (keyword == "host" || keyword == "hostaddr" || keyword == "port") common[keyword] = value;
    std::vector<server> all(
        std::max(between_commas(common["host"]).size(), between_commas(common["hostaddr"]).size()), common);
    for (const char* list : {"host", "hostaddr", "port"}) {
        const auto each = between_commas(common[list]);
        for (std::size_t i = 0; i < all.size(); ++i) all[i][list] = each[std::min(i, each.size() - 1)];
    }
    return all;
}

connection::connection(const server& to, const std::string& name, const std::string& schema)
    : to_(to), link_(nullptr, &PQfinish) {
    to_["application_name"] = name;
    std::vector<const char*> keywords, values;
    for (const auto& [keyword, value] : to_) {
        keywords.push_back(keyword.c_str());
        values.push_back(value.c_str());
    }
    keywords.push_back(nullptr);
    values.push_back(nullptr);
    link_.reset(PQconnectStartParams(keywords.data(), values.data(), 0));
    if (link_ == nullptr) throw std::bad_alloc();
    PQsetNoticeProcessor(
        link_.get(), [](void* kept, const char* text) { *static_cast<std::string*>(kept) = text; }, warning_.get());
    const auto until = steady_clock::now() + patience;
    for (auto next = PGRES_POLLING_WRITING; next != PGRES_POLLING_OK; next = PQconnectPoll(link_.get())) {
        if (PQstatus(link_.get()) == CONNECTION_BAD) fail(errc::not_connected, PQerrorMessage(link_.get()));
        wait(next == PGRES_POLLING_READING ? platform::ready_for::reading : platform::ready_for::writing, until);
    }
    if (PQserverVersion(link_.get()) < 140000) fail(errc::not_supported, "Sawt needs PostgreSQL 14 or newer");
    PQsetnonblocking(link_.get(), 1);
    warning_->clear();  // a greeting, such as one about collations, is not about what we write
    run(session_settings + schema);
}

std::string array_of(element_type type, const std::vector<std::string_view>& elements) {
    std::string bytes;
    const auto append_int32 = [&bytes](std::size_t value) {
        for (const unsigned shift : {24U, 16U, 8U, 0U}) bytes += static_cast<char>((value >> shift) & 0xffU);
    };
    append_int32(1);  // dimensions
    append_int32(0);  // no element is null
    append_int32(static_cast<std::size_t>(type));
    append_int32(elements.size());
    append_int32(1);  // the first index
    for (const std::string_view one : elements) {
        append_int32(one.size());
        bytes += one;
    }
    return bytes;
}

rows connection::ask(const char* sql, std::initializer_list<std::string_view> values) {
    const auto [known, is_first] = prepared_.try_emplace(sql, "s" + std::to_string(prepared_.size()));
    if (is_first) answer(PQsendPrepare(link_.get(), known->second.c_str(), sql, 0, nullptr));
    std::vector<const char*> starts;
    std::vector<int> lengths;
    for (const std::string_view one : values) {
        starts.push_back(one.empty() ? "" : one.data());  // a null pointer would be NULL
        lengths.push_back(static_cast<int>(one.size()));
    }
    const std::vector<int> binary(values.size(), 1);
    return answer(PQsendQueryPrepared(link_.get(), known->second.c_str(), static_cast<int>(values.size()),
        starts.data(), lengths.data(), binary.data(), 1));
}

void connection::run(const std::string& sql) { answer(PQsendQuery(link_.get(), sql.c_str())); }

rows connection::answer(int sent) {
    if (sent == 0) fail(errc::not_connected, PQerrorMessage(link_.get()));
    for (rows last;;) {
        const int unsent = PQflush(link_.get());
        if (unsent < 0) fail(errc::not_connected, PQerrorMessage(link_.get()));
        if (unsent > 0 || PQisBusy(link_.get()) != 0) {
            wait(unsent > 0 ? platform::ready_for::either : platform::ready_for::reading,
                steady_clock::now() + patience_);
            if (PQconsumeInput(link_.get()) == 0) fail(errc::not_connected, PQerrorMessage(link_.get()));
            continue;
        }
        PGresult* const next = PQgetResult(link_.get());
        if (next == nullptr && !warning_->empty()) fail(errc::connection_aborted, *warning_);
        if (next == nullptr) return last;
        last = rows(next);
        if (shows_shared_session(next))
            fail(errc::not_supported,
                "the database session is shared with other clients: set the connection pooler to session mode, or connect directly");
        if (PQresultStatus(next) != PGRES_COMMAND_OK && PQresultStatus(next) != PGRES_TUPLES_OK)
            fail(errc::connection_aborted, PQresultErrorMessage(next));
    }
}

void connection::wait(platform::ready_for what, steady_clock::time_point until) const {
    if (!platform::wait_for_socket(PQsocket(link_.get()), what, until))
        fail(errc::timed_out, "no response; check that it is running and has a standby connected");
}

void connection::fail(errc::errc_t kind, std::string_view what) const {
    const std::string& port = to_.at("port");
    throw failure(
        kind, to_.at("host") + (port.empty() ? "" : ":" + port) + ": " + std::string(what.substr(0, what.find('\n'))));
}

primary newest_primary(
    const std::vector<server>& all, std::uint32_t timeline_min, const std::string& name, const std::string& schema) {
    const std::vector<server> candidates = one_per_address(all);
    std::vector<std::future<primary>> asked;
    for (const server& one : candidates)
        asked.push_back(std::async(std::launch::async, [&] {
            connection link(one, name, schema);
            // The name of the file that is being written has the timeline at once; the control file has it later.
            const rows is = link.ask(R"(select case when current_setting('transaction_read_only')::boolean then 0
                else ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int end)");
            return primary{std::move(link), static_cast<std::uint32_t>(is.number(0, 0))};
        }));
    std::optional<primary> newest;
    std::optional<failure> unsupported;  // promoting a standby would not help
    std::string troubles;
    for (auto& answer : asked) {
        try {
            primary one = answer.get();
            if (one.timeline == 0 || one.timeline < timeline_min)
                troubles +=
                    "; " + one.link.to().at("host") + (one.timeline == 0 ? " is a standby" : " is an old primary");
            else if (!newest || one.timeline > newest->timeline)
                newest.emplace(std::move(one));
        } catch (const failure& fault) {
            troubles += std::string("; ") + fault.what();
            if (fault.why == errc::not_supported) unsupported = fault;
        }
    }
    if (!newest && unsupported) throw *unsupported;
    if (!newest)
        throw failure(errc::not_connected,
            "no primary is reachable: start it, or promote a standby (" + troubles.substr(2) + ")");
    return *std::move(newest);
}

}  // namespace sawt::log::postgres
