#include "server/hall/figures.hpp"

#include <prometheus/counter.h>
#include <prometheus/family.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>

namespace sawt::hall {

namespace {

using prometheus::Histogram;
using prometheus::MetricFamily;
using prometheus::MetricType;

double seconds(std::chrono::nanoseconds took) { return std::chrono::duration<double>(took).count(); }

MetricFamily single(MetricType kind, const char* name, const char* help, auto value) {
    prometheus::ClientMetric metric;
    if (kind == MetricType::Counter)
        metric.counter.value = static_cast<double>(value);
    else
        metric.gauge.value = static_cast<double>(value);
    MetricFamily family;
    family.name = name;
    family.help = help;
    family.type = kind;
    family.metric = {metric};
    return family;
}

}  // namespace

struct figures::inside {
    prometheus::Registry registry;
    prometheus::Counter& receipts = prometheus::BuildCounter()
                                        .Name("sawt_receipts_total")
                                        .Help("Ballots, joins and commands that were saved to disk and acknowledged")
                                        .Register(registry)
                                        .Add({});
    // A batch is what arrived during the last flush, so it grows with the load; beyond 4096 a transaction takes no
    // more.
    Histogram& batch_entries = prometheus::BuildHistogram()
                                   .Name("sawt_log_batch_entries")
                                   .Help("Entries in one transaction of the log")
                                   .Register(registry)
                                   .Add({}, Histogram::BucketBoundaries{1, 4, 16, 64, 256, 1024, 4096});
    Histogram& flush_seconds =
        prometheus::BuildHistogram()
            .Name("sawt_log_flush_seconds")
            .Help("Time to write one log transaction to disk")
            .Register(registry)
            .Add({}, Histogram::BucketBoundaries{0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.5, 2});
    Histogram& tick_late_seconds =
        prometheus::BuildHistogram()
            .Name("sawt_tick_late_seconds")
            .Help("Delay of a workshop's periodic update")
            .Register(registry)
            .Add({}, Histogram::BucketBoundaries{0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.5});
};

figures::figures() : inside_(std::make_unique<inside>()) {}

figures::~figures() = default;

void figures::note_batch(std::size_t entries, std::chrono::nanoseconds took) {
    inside_->batch_entries.Observe(static_cast<double>(entries));
    inside_->flush_seconds.Observe(seconds(took));
}

void figures::note_tick(std::chrono::nanoseconds late) { inside_->tick_late_seconds.Observe(seconds(late)); }

void figures::note_receipts(std::size_t more) { inside_->receipts.Increment(static_cast<double>(more)); }

std::string figures::text(
    const net::socket_totals& sockets, std::size_t rooms, bool saving, std::chrono::milliseconds tally_interval) const {
    auto all = inside_->registry.Collect();
    all.push_back(single(MetricType::Gauge, "sawt_connections", "WebSockets that are open", sockets.open));
    all.push_back(single(MetricType::Gauge, "sawt_connections_behind",
        "WebSockets whose client is not reading fast enough", sockets.behind));
    all.push_back(
        single(MetricType::Counter, "sawt_connections_total", "WebSockets that were opened", sockets.connected));
    all.push_back(single(MetricType::Counter, "sawt_messages_total", "Messages that clients sent", sockets.messages));
    all.push_back(single(
        MetricType::Counter, "sawt_deliveries_total", "Broadcast messages delivered to clients", sockets.deliveries));
    all.push_back(single(MetricType::Counter, "sawt_skipped_total",
        "Broadcasts skipped because the client had not read an earlier one", sockets.skipped));
    all.push_back(single(MetricType::Gauge, "sawt_tally_interval_seconds",
        "Time between live results on phones, in the workshop where it is longest", seconds(tally_interval)));
    all.push_back(single(MetricType::Gauge, "sawt_event_loop_lag_seconds",
        "Mean time that a message waits for the busiest thread", seconds(sockets.lag)));
    all.push_back(single(MetricType::Gauge, "sawt_workshops", "Workshops that are served", rooms));
    all.push_back(
        single(MetricType::Gauge, "sawt_saving", "1 while the log accepts writes, otherwise 0", saving ? 1 : 0));
    return prometheus::TextSerializer().Serialize(all);
}

std::string figures::text(const log::shared_log::health& log, std::chrono::milliseconds unconfirmed) {
    return prometheus::TextSerializer().Serialize({
        single(MetricType::Gauge, "sawt_log_behind_entries", "Entries from other nodes found by the last poll",
            log.behind),
        single(MetricType::Gauge, "sawt_log_unconfirmed_seconds", "Time since the last confirmed database poll",
            seconds(unconfirmed)),
        single(MetricType::Gauge, "sawt_log_timeline", "Timeline of the primary; it increases with each failover",
            log.timeline),
        single(MetricType::Gauge, "sawt_clock_difference_seconds",
            "How far the database's clock is ahead of this machine's",
            seconds(std::chrono::milliseconds(log.clock_ahead_ms))),
    });
}

}  // namespace sawt::hall
