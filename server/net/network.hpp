// Which of this machine's addresses phones in the hall can reach. The system's own list is read, and read again, since
// a hotspot may begin after the server and a cable may be pulled. Reading it takes some microseconds and waits for
// nothing.
#pragma once

#include "server/platform/adapters.hpp"

#include <functional>
#include <string_view>
#include <utility>

namespace sawt::net {

// By which way phones come to an address, the likeliest first.
enum class way : std::uint8_t {
    own_wifi,   // a hotspot that this machine gives
    own_cable,  // this machine gives addresses to a router, or to a switch
    wifi,
    cable,
    other,
    modem,    // leads out, not into the hall
    nowhere,  // this machine itself
    hidden,   // of containers, virtual machines and tunnels; without another end; one that nobody gave (169.254…)
};

std::string_view to_text(way by);  // "own-wifi", …

struct reachable {
    std::string address;  // "192.168.1.7"
    std::string adapter;  // "wlan0"
    way by = way::nowhere;

    bool operator==(const reachable&) const = default;
};

// The best first. There is always one: 127.0.0.1, behind all that phones can reach and before what is hidden from them.
std::vector<reachable> by_reach(const std::vector<adapter>& all);

// The list as it is now, of a system that tests can play.
class network {
public:
    explicit network(std::function<std::vector<adapter>()> system = system_adapters)
        : system_(std::move(system)), now_(by_reach(system_())) {}

    const std::vector<reachable>& now() const { return now_; }
    bool look();  // again; true when something has changed

private:
    std::function<std::vector<adapter>()> system_;
    std::vector<reachable> now_;
};

}  // namespace sawt::net
