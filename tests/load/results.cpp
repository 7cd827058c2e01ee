#include "tests/load/results.hpp"

#include <algorithm>
#include <cmath>

#include <nlohmann/json.hpp>

namespace sawt::load {

namespace {

using figures = nlohmann::ordered_json;  // in the order in which they are told
using crowds_span = std::span<const std::unique_ptr<crowd>>;

double rounded(double value) { return std::round(value * 1000) / 1000; }

figures percentiles(const histogram& of) {
    if (of.count() == 0) return nullptr;
    return {{"p50", rounded(of.ms_at(0.5))}, {"p90", rounded(of.ms_at(0.9))}, {"p99", rounded(of.ms_at(0.99))},
        {"max", rounded(of.max_ms())}, {"n", of.count()}};
}

template <typename T> T sum(crowds_span crowds, T crowd::*member) {
    T all{};
    for (const auto& each : crowds) all += (*each).*member;
    return all;
}

figures merged(crowds_span crowds, histogram crowd::*member) {
    const auto all = std::make_unique<histogram>();
    for (const auto& each : crowds) all->add((*each).*member);
    return percentiles(*all);
}

// Since when every phone of every thread has this tally or a newer one; 0 where one never got there.
std::int64_t all_have_us(crowds_span crowds, std::int64_t stamp) {
    std::int64_t latest = 0;
    for (const auto& each : crowds) {
        if (each->tallies.all().size() == 1) continue;  // no reader here
        const auto found = each->tallies.all().lower_bound(stamp);
        if (found == each->tallies.all().end() || found->second.all_have_us == 0) return 0;
        latest = std::max(latest, found->second.all_have_us);
    }
    return latest;
}

figures fan_out(crowds_span crowds, const first_arrivals& firsts, const course_times& times) {
    const auto spread = std::make_unique<histogram>();
    std::uint64_t tallies = 0, skipped = 0;
    for (const auto& [stamp, first_us] : firsts.all()) {
        if (first_us < times.measure_us || first_us > times.finished_us) continue;
        ++tallies;
        std::int64_t last_us = first_us;
        for (const auto& each : crowds) {
            const auto found = each->tallies.all().find(stamp);
            if (found == each->tallies.all().end()) continue;
            last_us = std::max(last_us, found->second.last_us);
            skipped += found->second.readers - std::min(found->second.readers, found->second.reached);
        }
        spread->add(last_us - first_us);
    }
    return {{"tallies", tallies}, {"skipped", skipped}, {"first_to_last_ms", percentiles(*spread)}};
}

figures ballots(const dialect& speaks, const course_times& times, crowds_span crowds) {
    const auto receipts = std::make_unique<histogram>(), to_all = std::make_unique<histogram>();
    std::uint64_t sent = 0, unanswered = 0, repeated = 0, changed = 0, strange = 0, unseen = 0;
    std::int64_t last_receipt_us = 0, last_sent_us = 0;
    figures refusals = figures::object();
    for (const auto& each : crowds) {
        const ledger& book = each->ballots;
        sent += book.before_cut();
        unanswered += book.unanswered();
        repeated += book.repeated;
        changed += book.changed;
        strange += book.strange;
        last_receipt_us = std::max(last_receipt_us, book.last_receipt_us);
        if (book.before_cut() > 0) last_sent_us = std::max(last_sent_us, book.all()[book.before_cut() - 1].sent_us);
        receipts->add(book.receipt_us);
        for (const auto& [reason, count] : book.refusals)
            refusals[reason] = refusals.value(reason, std::uint64_t{0}) + count;
        // Of very many a part is enough, and looking each up would take longer than the run.
        const std::size_t step = 1 + book.before_cut() / 200'000;
        for (std::size_t i = 0; i < book.before_cut(); i += step) {
            const ballot& one = book.all()[i];
            if (one.entry == 0) continue;
            if (const std::int64_t all_us = all_have_us(crowds, one.entry); all_us != 0)
                to_all->add(all_us - one.sent_us);
            else
                ++unseen;
        }
    }
    if (speaks.has_publisher())
        return {{"published", sent}, {"publish_to_last_ms", percentiles(*to_all)}, {"not_seen_by_all", unseen}};
    const double took_s = static_cast<double>(last_receipt_us - times.measure_us) / 1e6;
    return {{"sent", sent}, {"last_sent_us", last_sent_us}, {"receipts", receipts->count()},
        {"receipts_per_s", receipts->count() == 0 ? 0 : std::round(static_cast<double>(receipts->count()) / took_s)},
        {"receipt_ms", percentiles(*receipts)}, {"ballot_to_every_phone_ms", percentiles(*to_all)},
        {"not_seen_by_all", unseen}, {"without_receipt", unanswered}, {"receipts_repeated", repeated},
        {"receipts_changed", changed}, {"receipts_of_nothing", strange}, {"refused", refusals},
        {"not_sent", sum(crowds, &crowd::not_sent)}, {"sent_late_ms", merged(crowds, &crowd::late_us)}};
}

figures coming(const options& asked, const course_times& times, crowds_span crowds) {
    std::int64_t connected_us = 0, welcomed_us = 0;
    for (const auto& each : crowds) {
        connected_us = std::max(connected_us, each->connected_us);
        welcomed_us = std::max(welcomed_us, each->welcomed_us);
    }
    const double connect_s = static_cast<double>(connected_us - times.connect_us) / 1e6,
                 greet_s = static_cast<double>(welcomed_us - times.greet_us) / 1e6;
    return {{"all_came", times.all_came}, {"connect_s", rounded(connect_s)},
        {"connects_per_s", std::round(asked.phones / connect_s)}, {"greet_s", rounded(greet_s)},
        {"greetings_per_s", std::round(asked.phones / greet_s)}};
}

figures server(const options& asked, const course_times& times, crowds_span crowds, double measured_s) {
    const double cpu_s = times.after.cpu_s - times.greeted.cpu_s;
    traffic all;
    std::uint64_t receipts = 0;
    for (const auto& each : crowds) {
        all.tallies += each->measured.tallies;
        all.frames += each->measured.frames;
        receipts += each->ballots.receipt_us.count();
    }
    const double phones = asked.phones;
    const auto per = [&](std::uint64_t count) {
        return count == 0 ? figures(nullptr) : figures(rounded(cpu_s * 1e6 / static_cast<double>(count)));
    };
    return {{"cpu_s", rounded(cpu_s)}, {"user_s", rounded(times.after.user_s - times.greeted.user_s)},
        {"kernel_s", rounded(times.after.kernel_s - times.greeted.kernel_s)}, {"cores", rounded(cpu_s / measured_s)},
        {"cpu_us_per_delivery", per(all.tallies)}, {"cpu_us_per_frame", per(all.frames)},
        {"cpu_us_per_receipt", per(receipts)},
        {"cpu_us_per_connect", rounded((times.connected.cpu_s - times.before.cpu_s) * 1e6 / phones)},
        {"cpu_us_per_greeting", rounded((times.greeted.cpu_s - times.connected.cpu_s) * 1e6 / phones)},
        {"resident_kb", times.after.resident_kb}, {"own_memory_kb", times.after.anonymous_kb},
        {"own_kb_per_connection", rounded((times.connected.anonymous_kb - times.before.anonymous_kb) / phones)},
        {"own_kb_per_phone", rounded((times.greeted.anonymous_kb - times.before.anonymous_kb) / phones)},
        {"own_kb_grown_while_measured", times.after.anonymous_kb - times.greeted.anonymous_kb}};
}

}  // namespace

figures results(const options& asked, const dialect& speaks, const course_times& times, crowds_span crowds,
    const first_arrivals& firsts, const std::optional<log_findings>& log) {
    const double measured_s = static_cast<double>(times.finished_us - times.measure_us) / 1e6;
    traffic all;
    figures byes = figures::object();
    for (const auto& each : crowds) {
        all.frames += each->measured.frames;
        all.bytes += each->measured.bytes;
        all.tallies += each->measured.tallies;
        all.repeated += each->measured.repeated;
        for (const auto& [reason, count] : each->byes) byes[reason] = byes.value(reason, std::uint64_t{0}) + count;
    }
    figures told{{"dialect", asked.dialect}, {"phones", asked.phones}, {"threads", asked.threads},
        {"coming", coming(asked, times, crowds)}, {"measured_s", rounded(measured_s)}, {"deliveries", all.tallies},
        {"deliveries_per_s", std::round(static_cast<double>(all.tallies) / measured_s)},
        {"deliveries_of_nothing_new", all.repeated}, {"frames", all.frames}, {"bytes", all.bytes}};
    told["fan_out"] = fan_out(crowds, firsts, times);
    told["fan_out"]["phone_after_first_ms"] = merged(crowds, &crowd::lag_us);
    told["fan_out"]["age_when_replaced_ms"] = merged(crowds, &crowd::age_us);
    told["fan_out"]["all_arrived"] = times.all_arrived;
    told["fan_out"]["readers_without_newest"] = sum(crowds, &crowd::without_newest);
    told["ballots"] = ballots(speaks, times, crowds);
    if (!asked.server_pids.empty()) told["server"] = server(asked, times, crowds, measured_s);
    told["client"] = {{"cpu_s", rounded(times.own_cpu_s)},
        {"cpu_us_per_frame",
            all.frames == 0 ? figures(nullptr)
                            : figures(rounded(times.own_cpu_s * 1e6 / static_cast<double>(all.frames)))}};
    told["connections_lost"] = sum(crowds, &crowd::lost_connections);
    told["byes"] = byes;
    if (asked.stalled_percent > 0)
        told["stalled"] = {
            {"phones", sum(crowds, &crowd::stalled)}, {"closed_by_server", sum(crowds, &crowd::stalled_closed)}};
    if (asked.churn_per_s > 0 || asked.cut) told["back_ms"] = merged(crowds, &crowd::back_us);
    if (log) {
        told["log"] = {{"ballots", log->ballots}, {"lost", log->lost}, {"misplaced", log->misplaced},
            {"twice", log->twice}, {"phones", log->phones}, {"voters", log->voters}, {"log_voters", log->log_voters},
            {"counted", log->counted}};
    }
    if (asked.cut) {
        std::uint64_t pending = 0;
        const auto receipts = std::make_unique<histogram>();
        for (const auto& each : crowds) {
            pending += each->ballots.all().size() - each->ballots.before_cut();
            receipts->add(each->ballots.cut_receipt_us);
        }
        told["cut"] = {{"all_came_back", times.all_came_back},
            {"until_all_back_and_acknowledged_ms",
                rounded(static_cast<double>(times.cut_done_us - times.cut_us) / 1000)},
            {"ballots", pending}, {"receipt_ms", percentiles(*receipts)}};
    }
    return told;
}

}  // namespace sawt::load
