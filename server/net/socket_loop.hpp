// All WebSockets of one core. A socket has no timer of its own: a few of them are checked at each tick of the core.
// Writes are made in turns, so that everything queued for a client since the last turn goes out in one call.
#pragma once

#include "server/net/core.hpp"
#include "server/net/load_control.hpp"
#include "server/net/request_fields.hpp"
#include "server/platform/send_burst.hpp"
#include "server/net/websocket.hpp"

#include <memory>
#include <optional>
#include <vector>

namespace sawt::net {

// socket_totals of one core. Written by its thread alone, read by any.
struct socket_figures {
    std::atomic<std::uint64_t> open = 0, behind = 0, connected = 0, messages = 0, deliveries = 0, skipped = 0;
    std::atomic<std::chrono::steady_clock::duration> lag{};

    static void add(std::atomic<std::uint64_t>& to, std::uint64_t more) {
        to.store(to.load(std::memory_order_relaxed) + more, std::memory_order_relaxed);
    }
    static void take(std::atomic<std::uint64_t>& from, std::uint64_t less) { add(from, ~less + 1); }
};

class socket_loop {
public:
    explicit socket_loop(core& home) : home_(home), lag_timer_(home.context()) {}
    socket_loop(const socket_loop&) = delete;
    socket_loop& operator=(const socket_loop&) = delete;

    // Takes over a connection whose upgrade request was found good, and answers it.
    void take(wire over, place seat, const parsed_request& upgrade, const request& asked);

    void look(moment now);  // four times a second
    bool is_empty() const { return sockets_.empty(); }
    const socket_figures& figures() const { return figures_; }
    load_control& load() { return load_; }

private:
    friend class fan_out;
    friend class websocket;

    struct resident {
        std::shared_ptr<websocket> socket;  // the only owner: pending operations hold weak pointers
        place seat;
    };

    void turn();
    void sample_lag();
    void attend(websocket& one);
    void end(websocket& one);
    std::unique_ptr<websocket::unsent> spare();
    void give_back(std::unique_ptr<websocket::unsent> done);
    send_burst& burst();

    core& home_;
    std::vector<resident> sockets_;
    std::vector<websocket*> attended_;
    std::vector<std::unique_ptr<websocket::unsent>> spares_;
    std::optional<send_burst> burst_;
    socket_figures figures_;
    load_control load_;
    core_timer lag_timer_;
    bool is_sampling_ = false;
    unsigned looks_ = 0;
    bool turn_comes_ = false;
};

}  // namespace sawt::net
