// How a node finds the log, and what it hears there of the others.
#include "server/log/postgres_node.hpp"

#include <sodium.h>

#include <algorithm>
#include <utility>

namespace sawt::log::postgres {

namespace {

namespace errc = boost::system::errc;

constexpr auto inspect_every = std::chrono::seconds(3);  // more often than metrics are scraped

std::int64_t machine_ms() {
    return std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch()).count();
}

failure lost(const std::string& workshop) {
    return {errc::state_not_recoverable,
        "the database has lost entries of workshop " + workshop +
            " that it had confirmed: a lagging standby was promoted, or a backup was restored; switch back to the server that has them",
        true};
}

placed event_in(const stored_entry& one, const std::string& workshop) {
    auto read = read_entry(one.line);
    if (auto* what = std::get_if<entry>(&read))
        return {{one.number, one.leaf}, false, what->at, keyed(std::move(what->what))};
    if (const auto& why = std::get<entry_problem>(read); why.is_newer)
        throw failure(errc::protocol_not_supported,
            "workshop " + workshop + " needs a newer version of Sawt (" + why.problem + "): upgrade all nodes", true);
    throw failure(errc::illegal_byte_sequence,
        "entry " + std::to_string(one.number) + " of workshop " + workshop + " cannot be read (" +
            std::get<entry_problem>(read).problem + "): if a newer version of Sawt wrote it, run that version",
        true);
}

// How far the database's clock is ahead of this machine's. The fastest of a few queries is the most accurate.
std::int64_t measure_clock(connection& link) {
    std::map<std::int64_t, std::int64_t> ahead_by_duration;
    for (int i = 0; i < 3; ++i) {
        const std::int64_t before = machine_ms();
        const auto there = link.ask("select (extract(epoch from clock_timestamp()) * 1000)::bigint").number(0, 0);
        const std::int64_t took = machine_ms() - before;
        ahead_by_duration[took] = static_cast<std::int64_t>(there) - before - took / 2;
    }
    return ahead_by_duration.begin()->second;
}

// A wildcard can only be reported: the primary does not say which client confirmed a commit, nor which are standbys.
std::vector<std::string> risky_settings(connection& link) {
    const rows settings = link.ask("select current_setting('synchronous_standby_names'), current_setting('fsync')");
    std::vector<std::string> risks;
    if (settings.bytes(0, 0).find('*') != std::string_view::npos)
        risks.emplace_back(
            "the database's synchronous_standby_names contains *, so a backup tool such as pg_receivewal can confirm ballots that no standby has, and a failover then loses them: name the standbys, as in 'ANY 1 (db1,db2,db3)' (see docs/deployment.md)");
    if (settings.bytes(0, 1) == "off")
        risks.emplace_back(
            "the database runs with fsync = off, so a power failure can lose confirmed ballots or damage the log: set fsync = on");
    return risks;
}

void note_first(first_entries& into, const once_digest& once) { into.add(into.find(once) ? once_digest{} : once); }

}  // namespace

node::node(database where, access how) : where_(std::move(where)), how_(how), servers_(servers_in(where_.address)) {
    hash random;
    if (sodium_init() < 0) throw failure(errc::io_error, "the system's random number generator is not available");
    randombytes_buf(random.data(), random.size());
    name_ = "sawt " + to_hex(random).substr(0, 16);
    connect();
}

// Whatever fails, the connection is closed, which gives back its locks, and what is not confirmed is forgotten.
boost::system::error_code node::attempt(const std::function<void()>& work) {
    const std::scoped_lock writes(writing_);
    if (health_.has_ended) return make_error_code(errc::state_not_recoverable);
    std::optional<failure> failed;
    try {
        if (!link_) connect();
        work();
    } catch (const failure& fault) {
        failed = fault;
    } catch (const std::bad_alloc&) {
        failed.emplace(errc::not_enough_memory, "out of memory");
    } catch (const std::exception& fault) {  // an event that has no text form
        failed.emplace(errc::invalid_argument, fault.what());
    }
    if (failed) {
        link_.reset();
        for (auto& [workshop, firsts] : firsts_)
            while (firsts.size() > heads_.at(workshop).last.number) firsts.take_back();
    }
    const std::scoped_lock knows(knowing_);
    health_.trouble = failed ? failed->what() : "";
    health_.has_ended = failed && failed->for_good;
    return failed ? failed->why : boost::system::error_code{};
}

void node::connect() {
    const bool is_first = health_.timeline == 0;
    primary newest = newest_primary(servers_, health_.timeline, name_, where_.schema);
    link_.emplace(std::move(newest.link));
    // A session that waits for its quorum does not notice that we have gone, and would keep its locks and its place.
    link_->ask(
        "select pg_terminate_backend(pid) from pg_stat_activity where application_name = $1::text and pid <> pg_backend_pid()",
        {name_});
    need_two_disks(link_->ask("show synchronous_standby_names").bytes(0, 0));
    if (is_first && !has_tables(*link_)) {
        if (how_ != access::write)
            throw failure(errc::no_such_file_or_directory,
                "there is no log in this database: give the database that the nodes use");
        connection making(link_->to(), name_, where_.schema);
        making.be_patient();
        make_tables(making, where_.schema, where_.log_key);
    }
    check_tables(*link_, where_.log_key);
    link_->ask("select pg_advisory_lock_shared(hashtext(current_schema()))");  // by which take_out knows of us
    for (const auto& [workshop, known] : heads_)
        if (leaf_at(*link_, workshop, known.last.number) != known.last.leaf && !was_deleted(*link_, workshop))
            throw lost(workshop);

    inspect_primary();
    {
        const std::scoped_lock knows(knowing_);
        primary_ = link_->to();
        health_.timeline = newest.timeline;
    }
    if (listener_.clock) listener_.clock(machine_ms() + health_.clock_ahead_ms);
    said_at_ = {};
    catch_up(true);  // here, where it holds no lock that others wait for
}

// Clocks drift, and settings change without a new connection.
void node::inspect_primary() {
    const std::int64_t ahead_ms = measure_clock(*link_);
    std::vector<std::string> risks = risky_settings(*link_);
    inspected_at_ = clock::now();
    const std::scoped_lock knows(knowing_);
    health_.clock_ahead_ms = ahead_ms;
    health_.risks = std::move(risks);
}

void node::listen(listener to) {
    {
        const std::scoped_lock writes(writing_);
        listener_ = std::move(to);
        if (listener_.clock) listener_.clock(machine_ms() + health_.clock_ahead_ms);
    }
    // While the node starts: later all its rooms would wait for it. If it fails, the first append makes up for it.
    attempt([&] {
        for (const auto& [workshop, known] : heads_)
            if (!listener_.is_dormant || !listener_.is_dormant(workshop)) read_firsts(workshop);
    });
}

boost::system::error_code node::look(bool confirm) {
    return attempt([&] {
        if (confirm) report_directory();
        catch_up(confirm);
        exchange_present();
        if (clock::now() - inspected_at_ > inspect_every) inspect_primary();
    });
}

void node::catch_up(bool confirm) {
    const rows all = link_->ask("select code, last, edition, founded, format from workshop, log");
    steps moved;
    std::size_t known = 0;
    std::vector<std::string> deleted;
    for (int row = 0; row < all.size(); ++row) {
        check_format(all.number(row, 4));
        const auto had = heads_.find(std::string(all.bytes(row, 0)));
        known += had != heads_.end();
        if (had != heads_.end() && had->second.last.number == all.number(row, 1) &&
            had->second.edition == all.number(row, 2))
            continue;
        const rows one = link_->ask(
            "select code, last, edition, founded, secrets from workshop where code = $1::text", {all.bytes(row, 0)});
        if (one.size() == 1) moved.emplace(one.bytes(0, 0), read_news(one, 0));  // else it was deleted just now
    }
    if (known < heads_.size())
        for (std::string& code : deleted_codes_in(*link_))
            if (heads_.contains(code)) deleted.push_back(std::move(code));
    if (known + deleted.size() < heads_.size())
        throw failure(errc::state_not_recoverable,
            "a workshop is missing from the database: if it was deleted on purpose, restart this node", true);
    {
        const std::scoped_lock knows(knowing_);
        health_.behind = 0;
        for (const auto& [workshop, one] : moved) health_.behind += one.heard.entries.size();
    }
    if (moved.empty() && deleted.empty() && !confirm) return;
    need_two_disks(link_->ask("select current_setting('synchronous_standby_names'), confirm()").bytes(0, 0));
    after_commit(std::move(moved));
    forget_deleted(deleted);
}

// The row has code, last, edition, founded and secrets, all of one moment.
node::step node::read_news(const rows& workshops, int row) {
    const std::string code(workshops.bytes(row, 0));
    const entry_number last = workshops.number(row, 1);
    const auto had = heads_.find(code);
    step next{had == heads_.end() ? head{} : had->second, {code}};
    if (last < next.to.last.number) throw lost(code);
    next.to.founded = workshops.number(row, 3);
    if (std::exchange(next.to.edition, workshops.number(row, 2)) != workshops.number(row, 2))
        next.heard.secrets = next.to.secrets = unsealed(workshops.bytes(row, 4), code, where_.log_key);
    const auto firsts = firsts_.find(code);
    if (!listener_.told && firsts == firsts_.end()) {  // as at the start, where whoever wants them follows
        next.to.last = {last, leaf_at(*link_, code, last)};
        return next;
    }
    read_entries(*link_, code, next.to.last.number + 1, last, [&](stored_entry&& one) {
        const placed& heard = next.heard.entries.emplace_back(event_in(one, code));
        next.to.last = heard.at;
        if (firsts != firsts_.end()) note_first(firsts->second, heard.what->once());
    });
    return next;
}

void node::read_firsts(const std::string& workshop) {
    first_entries firsts;
    read_entries(*link_, workshop, 1, heads_.at(workshop).last.number,
        [&](stored_entry&& one) { note_first(firsts, event_in(one, workshop).what->once()); });
    firsts_.emplace(workshop, std::move(firsts));
}

void node::need_two_disks(std::string_view standby_names) const {
    if (standby_names.empty() && !where_.one_copy)
        throw failure(errc::operation_not_permitted,
            "the primary would store ballots on one disk only: set its synchronous_standby_names, for example to 'ANY 1 (db1,db2,db3)', or allow this with --one-copy");
}

// Whoever empties the setting lets all commits go that waited, without a word: so it is read after them as well.
void node::after_commit(steps done) {
    if (!where_.one_copy) need_two_disks(link_->ask("show synchronous_standby_names").bytes(0, 0));
    // A revoked manager must not be given the keys that replaced theirs.
    if (std::ranges::any_of(done, [](const auto& one) { return one.second.heard.secrets.has_value(); }))
        report_directory();
    {
        const std::scoped_lock knows(knowing_);
        for (auto& [workshop, one] : done) heads_[workshop] = std::move(one.to);
    }
    for (auto& [workshop, one] : done) {
        if (!one.heard.entries.empty() && one.heard.entries.front().at.number == 1)
            for (const placed& heard : one.heard.entries) note_first(firsts_[workshop], heard.what->once());
        if (listener_.told && (one.heard.secrets || !one.heard.entries.empty())) listener_.told(std::move(one.heard));
    }
}

void node::tell_present(const std::string& workshop, std::string text) {
    const std::scoped_lock knows(knowing_);
    if (text.empty())
        present_.erase(workshop);
    else
        present_[workshop] = std::move(text);
}

void node::exchange_present() {
    std::unique_lock knows(knowing_);
    std::map<std::string, std::string> here = present_;
    knows.unlock();
    const bool is_due = clock::now() - said_at_ > std::chrono::seconds(2);
    std::vector<std::string_view> codes, texts;
    for (const auto& [workshop, who] : here) {
        if (!is_due && said_[workshop] == who) continue;
        codes.push_back(workshop);
        texts.push_back(who);
    }
    if (!codes.empty())
        link_->ask(R"(insert into present select $1::text, *, now() from unnest($2::text[], $3::text[])
            on conflict (workshop, node) do update set who = excluded.who, said = now())",
            {name_, array_of(element_type::text, codes), array_of(element_type::text, texts)});
    for (const auto& [workshop, who] : said_)
        if (!here.contains(workshop))
            link_->ask("delete from present where node = $1::text and workshop = $2::text", {name_, workshop});
    said_ = std::move(here);
    if (is_due) {
        link_->ask("delete from present where said < now() - interval '1 minute'");
        said_at_ = clock::now();
    }
    if (!listener_.told) return;

    const rows others = link_->ask(
        "select workshop, who from present where node <> $1::text and said > now() - interval '5 s' order by node",
        {name_});
    std::map<std::string, std::vector<std::string>> there;
    for (const auto& [workshop, nodes] : elsewhere_) there[workshop];
    for (int row = 0; row < others.size(); ++row)
        if (const std::string workshop(others.bytes(row, 0)); heads_.contains(workshop))
            there[workshop].emplace_back(others.bytes(row, 1));
    for (const auto& [workshop, nodes] : there)
        if (nodes != elsewhere_[workshop]) listener_.told({.workshop = workshop, .present = nodes});
    std::erase_if(there, [](const auto& one) { return one.second.empty(); });
    elsewhere_ = std::move(there);
}

shared_log::health node::condition() const {
    const std::scoped_lock knows(knowing_);
    return health_;
}

}  // namespace sawt::log::postgres
