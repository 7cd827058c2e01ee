#include "server/log/postgres_log.hpp"

#include "server/log/postgres_node.hpp"

#include <algorithm>
#include <set>

namespace sawt::log::postgres {

namespace errc = boost::system::errc;

boost::system::result<std::vector<placed>> node::append(std::span<const proposal> batch) {
    if (how_ != access::write) return make_error_code(errc::read_only_file_system);
    std::vector<placed> places;
    if (batch.empty()) return places;
    std::set<std::string> workshops;
    for (const proposal& one : batch) workshops.insert(one.workshop);
    {
        // Finding the primary may take seconds, in which a phone votes anew elsewhere: that is left to the looks.
        const std::scoped_lock writes(writing_);
        if (!link_ && listener_.told) return make_error_code(errc::not_connected);
    }
    // Not thrown: that would close the connection, which the other workshops need.
    bool is_unknown = false;
    const auto failed = attempt([&] {
        std::string codes;
        for (const std::string& code : workshops) {
            if (!heads_.contains(code)) catch_up(false);
            is_unknown = !heads_.contains(code);
            if (is_unknown) return;
            if (!firsts_.contains(code)) read_firsts(code);
            codes += code + " ";
        }
        link_->ask("begin");
        const rows locked = link_->ask(R"(select code, last, edition, founded, secrets, format,
            current_setting('synchronous_standby_names') from workshop, log
            where code = any (string_to_array($1::text, ' ')) order by code for no key update of workshop)",
            {codes});
        is_unknown = static_cast<std::size_t>(locked.size()) != workshops.size();
        if (is_unknown) {
            link_->ask("rollback");
            return catch_up(false);
        }
        check_format(locked.number(0, 5));
        need_two_disks(locked.bytes(0, 6));
        // In statements of their own: the one that waited for the lock looks at other rows as they were before it.
        steps moved;
        for (int row = 0; row < locked.size(); ++row) moved.emplace(locked.bytes(row, 0), read_news(locked, row));
        places.reserve(batch.size());
        for (const proposal& one : batch) places.push_back(put(one, moved.at(one.workshop)));
        if (!write_steps(moved))
            link_->ask("select confirm()");  // nothing but repeats, of what may be on one disk alone
        link_->ask("commit");
        after_commit(std::move(moved));
    });
    if (failed) return failed;
    if (is_unknown) return make_error_code(errc::no_such_file_or_directory);
    return places;
}

// Uses one statement, however many workshops there are. Returns false if none has a new entry.
bool node::write_steps(const steps& moved) {
    std::vector<std::string_view> codes, leaves, lines;
    std::vector<std::string> lasts;
    for (const auto& [code, one] : moved) {
        if (one.leaves.empty()) continue;
        codes.push_back(code);
        lasts.push_back(std::to_string(one.to.last.number));
        leaves.push_back(one.leaves);
        lines.push_back(one.lines);
    }
    if (codes.empty()) return false;
    link_->ask(R"(with moved as (update workshop set last = ($2::text[])[array_position($1::text[], code)]::bigint
            where code = any ($1::text[]))
        insert into batch select code, last::bigint + 1 - length(leaves) / 32, leaves, lines
        from unnest($1, $2, $3::bytea[], $4::bytea[]) as added (code, last, leaves, lines))",
        {array_of(element_type::text, codes), array_of(element_type::text, {lasts.begin(), lasts.end()}),
            array_of(element_type::bytea, leaves), array_of(element_type::bytea, lines)});
    return true;
}

placed node::put(const proposal& what, step& into) {
    first_entries& firsts = firsts_.at(what.workshop);
    place& last = into.to.last;
    if (const auto first = firsts.find(what.what->once())) {
        const entry_number own = last.number + 1 - into.leaves.size() / sizeof(hash),
                           heard = own - into.heard.entries.size();
        place at{*first, {}};
        if (*first >= own)
            std::copy_n(into.leaves.data() + (*first - own) * sizeof(hash), sizeof(hash), at.leaf.begin());
        else
            at.leaf =
                *first >= heard ? into.heard.entries[*first - heard].at.leaf : leaf_at(*link_, what.workshop, *first);
        return {at, true, what.at, what.what};
    }
    if (!into.lines.empty()) into.lines += '\n';
    const std::size_t begin = into.lines.size();
    append_line(into.lines, last.number + 1, what.at, what.what->what());
    last = {last.number + 1, leaf_hash(std::string_view(into.lines).substr(begin))};
    into.leaves.append(last.leaf.begin(), last.leaf.end());
    firsts.add(what.what->once());
    return {last, false, what.at, what.what};
}

boost::system::result<stored_entry> node::found(
    const workshop_record& record, const workshop_made& what, utc_seconds at) {
    if (how_ != access::write) return make_error_code(errc::read_only_file_system);
    stored_entry first{1, {}, {}};
    bool is_made = false;
    const auto failed = attempt([&] {
        append_line(first.line, 1, at, what);
        first.leaf = leaf_hash(first.line);
        const rows made = link_->ask(R"(with made as (insert into workshop (code, once, secrets, last)
                values ($1::text, nullif($2::text, ''), $3::bytea, 1) on conflict do nothing returning code)
            insert into batch select code, 1, $4::bytea, $5::bytea from made returning first)",
            {record.code, record.once, sealed(record.secrets, record.code, where_.log_key),
                std::string(first.leaf.begin(), first.leaf.end()), first.line});
        is_made = made.size() == 1;
        catch_up(true);  // this one, or the one that was first
    });
    if (failed) return failed;
    if (!is_made) return make_error_code(errc::file_exists);
    return first;
}

boost::system::result<void> node::change_secrets(
    const std::string& workshop, const std::function<std::string(const std::string&)>& change) {
    if (how_ != access::write) return make_error_code(errc::read_only_file_system);
    const auto failed = attempt([&] {
        link_->ask("begin");
        const rows old = link_->ask("select secrets from workshop where code = $1::text for no key update", {workshop});
        if (old.size() == 0) throw failure(errc::no_such_file_or_directory, "there is no workshop " + workshop);
        link_->ask("update workshop set secrets = $2::bytea, edition = edition + 1 where code = $1::text",
            {workshop, sealed(change(unsealed(old.bytes(0, 0), workshop, where_.log_key)), workshop, where_.log_key)});
        link_->ask("commit");
        catch_up(true);
    });
    if (failed) return failed;
    return {};
}

boost::system::error_code node::take_out(const std::string& workshop) {
    if (how_ != access::write) return make_error_code(errc::read_only_file_system);
    return attempt([&] {
        if (!heads_.contains(workshop))
            throw failure(errc::no_such_file_or_directory, "there is no workshop " + workshop);
        link_->be_patient();
        link_->ask("begin");
        // Nor may anything have come that whoever takes it out has not seen.
        if (link_->ask("select pg_try_advisory_xact_lock(hashtext(current_schema()))").number(0, 0) == 0 ||
            link_->ask("delete from workshop where code = $1::text returning last", {workshop}).number(0, 0) !=
                heads_.at(workshop).last.number)
            throw failure(errc::device_or_resource_busy, "nodes are using this database: stop them all first");
        finish_deletion(*link_, workshop);
        link_->ask("commit");
        firsts_.erase(workshop);
        const std::scoped_lock knows(knowing_);
        heads_.erase(workshop);
    });
}

boost::system::result<std::vector<workshop_record>> node::workshops() const {
    const std::scoped_lock knows(knowing_);
    std::vector<workshop_record> all;
    for (const auto& [code, one] : heads_) all.push_back({code, one.secrets, {}, one.last.number});
    std::ranges::sort(all, {}, [this](const workshop_record& one) { return heads_.at(one.code).founded; });
    return all;
}

boost::system::result<std::uint64_t> node::follow(const std::string& workshop, entry_number from, std::uint64_t most,
    const std::function<void(stored_entry&&)>& give) const {
    std::unique_lock knows(knowing_);
    const auto known = heads_.find(workshop);
    const entry_number first = std::max<entry_number>(from, 1),
                       last = known == heads_.end() ? 0 : known->second.last.number;
    const server at = primary_;
    knows.unlock();
    if (first > last || most == 0) return 0;
    const std::uint64_t many = std::min(most, last + 1 - first);
    try {
        connection reading(at, name_ + " reads", where_.schema);
        read_entries(reading, workshop, first, first + many - 1, give);
    } catch (const failure& fault) {
        return fault.why;
    }
    return many;
}

}  // namespace sawt::log::postgres

namespace sawt::log {

std::variant<std::unique_ptr<event_log>, open_problem> open_postgres_log(const database& where, access how) {
    try {
        return std::make_unique<postgres::node>(where, how);
    } catch (const postgres::failure& fault) {
        return open_problem{fault.what()};
    }
}

}  // namespace sawt::log
