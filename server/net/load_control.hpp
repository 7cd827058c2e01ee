// Decides how much optional work one core takes on, from its event loop lag: how long something that arrives has to
// wait for the core. First broadcasts are spread out, then new connections are admitted more slowly. Pure; one owner.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>

namespace sawt::net {

class load_control {
public:
    using clock = std::chrono::steady_clock;

    static constexpr auto sample_period = std::chrono::milliseconds(10);
    static constexpr auto window = std::chrono::milliseconds(250);  // samples are averaged and acted on this often
    static constexpr auto send_spacing_max = std::chrono::milliseconds(1);
    static constexpr auto retry_max = std::chrono::seconds(8);
    static constexpr double admissions_per_s_min = 100;

    // With fewer sockets than these, slowing them down would not relieve the core.
    static constexpr std::size_t measured_sockets_min = 300;
    static constexpr std::size_t limited_sockets_min = 2000;

    // A timer that was set for `sample_period` fired this late.
    void add_sample(clock::duration late, std::size_t sockets, clock::time_point now);

    // A broadcast that can wait is under way. Without one, a lag is no reason to slow broadcasts down.
    void note_broadcast() { has_broadcast_ = true; }

    // The mean of the last window.
    clock::duration lag() const { return lag_; }

    // The time to allow for each recipient of a broadcast that can wait. Zero means full speed.
    clock::duration send_spacing() const { return send_spacing_; }

    // Nothing if a client may come in now, and otherwise when it should try again. Clients that are turned away get
    // consecutive times, so that they return at the rate at which they can be served.
    std::optional<std::chrono::milliseconds> admit(clock::time_point now);
    bool limits_admission() const { return admissions_per_s_.has_value(); }

private:
    void adjust_spacing();
    void adjust_admission(std::size_t sockets, double window_s);

    std::optional<clock::time_point> window_start_;
    clock::duration lateness_sum_{};
    clock::rep samples_ = 0;
    bool has_broadcast_ = false;  // in this window
    clock::duration lag_{};
    clock::duration send_spacing_{};

    std::optional<double> admissions_per_s_;  // nothing while there is no limit
    std::size_t admitted_ = 0;                // in this window
    clock::time_point next_admission_{};
    clock::time_point last_retry_{};
};

}  // namespace sawt::net
