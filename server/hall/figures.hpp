// What this server does and how long it takes, for whoever watches over it: the text that Prometheus reads (GET
// /metrics). Any thread may note something; the figures of sockets are counted by server/net and only read here.
#pragma once

#include "server/log/event_log.hpp"
#include "server/net/http_server.hpp"

#include <chrono>
#include <cstddef>
#include <memory>
#include <string>

namespace sawt::hall {

class figures {
public:
    figures();
    ~figures();

    // A transaction of the log: how many entries it brought to the disk, and how long that took.
    void note_batch(std::size_t entries, std::chrono::nanoseconds took);

    // A room's tick that came later than it was due: then a core has too much to do.
    void note_tick(std::chrono::nanoseconds late);

    // Ballots, joins and acts whose place in the log was told.
    void note_receipts(std::size_t more);

    // Text exposition format 0.0.4.
    std::string text(const net::socket_totals& sockets, std::size_t rooms, bool saving,
        std::chrono::milliseconds tally_interval) const;

    // What a node of a shared log has to add.
    static std::string text(const log::shared_log::health& log, std::chrono::milliseconds unconfirmed);

private:
    struct inside;
    std::unique_ptr<inside> inside_;
};

}  // namespace sawt::hall
