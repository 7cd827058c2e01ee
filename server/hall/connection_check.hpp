// Records which of the server's addresses another device has reached since the network last changed. Thread-safe.
#pragma once

#include "server/hall/join_sheet.hpp"
#include "server/net/client_address.hpp"

#include <mutex>
#include <string>
#include <string_view>
#include <vector>

namespace sawt::hall {

class connection_check {
public:
    struct address {
        entrance place;
        bool is_reached = false;
    };

    explicit connection_check(const std::vector<entrance>& entrances) { reset(entrances); }

    // The network has changed, so earlier visits prove nothing.
    void reset(const std::vector<entrance>& entrances);

    // `host` is the request's Host header. Returns false, and records nothing, if the client is this computer.
    bool note_visit(std::string_view host, const net::client_address& client);

    // The best first, without those of VPNs and virtual machines. Empty if the computer is on no network.
    std::vector<address> addresses() const;

private:
    mutable std::mutex lock_;
    std::vector<address> addresses_;
    std::vector<net::client_address> own_;
};

}  // namespace sawt::hall
