#include "server/net/socket_loop.hpp"

#include "server/net/fan_out.hpp"
#include "server/platform/clock.hpp"
#include "server/platform/socket_options.hpp"
#include "server/net/websocket_protocol.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <utility>

namespace sawt::net {

namespace asio = boost::asio;

namespace {

constexpr unsigned looks_a_round = 4;  // each look sees a quarter of the sockets
constexpr std::size_t spares_max = 1024;
constexpr std::size_t spare_bytes_max = 2 * 1024;

}  // namespace

void socket_loop::take(wire over, place seat, const parsed_request& upgrade, const request& asked) {
    keep_send_queue_short(over.descriptor());
    auto made = std::make_shared<websocket>(*this, std::move(over));
    websocket& one = *made;
    std::string answer = one.protocol_->accept(upgrade);
    if (answer.empty()) return;
    one.unsent_ = spare();
    one.unsent_->begun = std::make_shared<const std::string>(std::move(answer));
    attend(one);  // its first turn sends the answer and starts reading
    one.place_home_ = static_cast<std::uint32_t>(sockets_.size());
    sockets_.push_back({std::move(made), std::move(seat)});
    socket_figures::add(figures_.open, 1);
    socket_figures::add(figures_.connected, 1);
    one.with_ = home_.shared()->target.connected(asked, one, home_.number());
    if (one.with_ == nullptr) one.close(close_code::normal, {});
    home_.keep_ticking();
    if (!is_sampling_ && sockets_.size() >= load_control::measured_sockets_min) sample_lag();
}

void socket_loop::sample_lag() {
    is_sampling_ = sockets_.size() >= load_control::measured_sockets_min;
    if (!is_sampling_) load_ = {};
    figures_.lag.store(load_.lag(), std::memory_order_relaxed);
    if (!is_sampling_) return;
    lag_timer_.expires_after(load_control::sample_period);
    lag_timer_.async_wait([this](const boost::system::error_code& cancelled) {
        if (cancelled) return;
        const moment now = std::chrono::steady_clock::now();
        const auto late = now - lag_timer_.expiry() - platform::timer_resolution;
        load_.add_sample(std::max(late, moment::duration::zero()), sockets_.size(), now);
        sample_lag();
    });
}

void socket_loop::attend(websocket& one) {
    if (std::exchange(one.attended_, true)) return;
    attended_.push_back(&one);
    if (!std::exchange(turn_comes_, true)) asio::post(home_.context(), [this] { turn(); });
}

// Sockets end here and nowhere else, so whoever has one in hand may use it until the core turns to something else.
void socket_loop::turn() {
    turn_comes_ = false;
    for (websocket* one : std::exchange(attended_, {})) {
        if (one->stage_ != websocket::stage::over) one->write_on();
        if (one->stage_ == websocket::stage::over) {
            end(*one);
            continue;
        }
        one->attended_ = false;
        if (one->reading_paused_ && !one->pause_reading()) one->protocol_->read();
    }
}

void socket_loop::end(websocket& one) {
    if (one.told_by_ != nullptr) one.told_by_->remove(one);
    if (one.unsent_ != nullptr && one.unsent_->blocked) socket_figures::take(figures_.behind, 1);
    socket_figures::take(figures_.open, 1);
    if (one.with_ != nullptr) one.with_->on_closed();
    const std::size_t at = one.place_home_;
    if (at + 1 != sockets_.size()) {
        sockets_[at] = std::move(sockets_.back());
        sockets_[at].socket->place_home_ = static_cast<std::uint32_t>(at);
    }
    sockets_.pop_back();
}

void socket_loop::look(moment now) {
    ++looks_;
    for (std::size_t i = looks_ % looks_a_round; i < sockets_.size(); i += looks_a_round) sockets_[i].socket->look(now);
}

std::unique_ptr<websocket::unsent> socket_loop::spare() {
    if (spares_.empty()) return std::make_unique<websocket::unsent>();
    auto one = std::move(spares_.back());
    spares_.pop_back();
    return one;
}

void socket_loop::give_back(std::unique_ptr<websocket::unsent> done) {
    if (done->blocked) socket_figures::take(figures_.behind, 1);
    if (spares_.size() >= spares_max || done->own.capacity() > spare_bytes_max) return;
    std::string kept = std::move(done->own);
    *done = {};
    done->own = std::move(kept);
    spares_.push_back(std::move(done));
}

send_burst& socket_loop::burst() {
    if (!burst_) burst_.emplace(home_.limits().io_uring);  // made by the thread that uses it, as the kernel wants it
    return *burst_;
}

}  // namespace sawt::net
