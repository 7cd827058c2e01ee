#include "server/net/load_control.hpp"

#include <algorithm>

namespace sawt::net {

namespace {

using namespace std::chrono_literals;

// A core that does nothing but broadcast has a lag of about 2 ms, half the time of one batch of sends.
constexpr auto spread_more_above = 4ms;
constexpr auto spread_less_below = 2ms;
constexpr auto idle_below = 1ms;
constexpr auto admit_fewer_above = 25ms;
constexpr auto admit_more_below = 10ms;

constexpr auto send_spacing_min = 10us;  // about what a send takes anyway
constexpr double admissions_per_s_max = 20'000;
constexpr auto retry_min = 500ms;

}  // namespace

void load_control::add_sample(clock::duration late, std::size_t sockets, clock::time_point now) {
    // A long stall also counts for the samples that could not be taken during it.
    const clock::rep missed = late / sample_period;
    lateness_sum_ += (missed + 1) * (late + late % sample_period) / 2;
    samples_ += missed + 1;
    if (!window_start_) window_start_ = now;
    if (now - *window_start_ < window) return;

    lag_ = lateness_sum_ / samples_;
    adjust_spacing();
    adjust_admission(sockets, std::chrono::duration<double>(now - *window_start_).count());
    window_start_ = now;
    lateness_sum_ = {};
    samples_ = 0;
    admitted_ = 0;
    has_broadcast_ = false;
}

void load_control::adjust_spacing() {
    if (lag_ > spread_more_above && has_broadcast_) {
        const auto wider = lag_ > admit_fewer_above ? send_spacing_ * 2 : send_spacing_ * 5 / 4;
        send_spacing_ = std::clamp<clock::duration>(wider, send_spacing_min, send_spacing_max);
    } else if (lag_ < spread_less_below) {
        const auto closer = lag_ < idle_below ? send_spacing_ * 2 / 3 : send_spacing_ * 19 / 20;
        send_spacing_ = closer > send_spacing_min ? closer : clock::duration::zero();
    }
}

void load_control::adjust_admission(std::size_t sockets, double window_s) {
    if (sockets < limited_sockets_min) {
        admissions_per_s_.reset();
    } else if (lag_ > admit_fewer_above) {
        admissions_per_s_ = std::max(admissions_per_s_min, 0.7 * static_cast<double>(admitted_) / window_s);
    } else if (admissions_per_s_ && lag_ < admit_more_below) {
        *admissions_per_s_ *= 1.5;
        if (*admissions_per_s_ > admissions_per_s_max) admissions_per_s_.reset();
    }
}

std::optional<std::chrono::milliseconds> load_control::admit(clock::time_point now) {
    if (admissions_per_s_) {
        const auto gap = std::chrono::duration_cast<clock::duration>(1s / *admissions_per_s_);
        if (now < next_admission_) {
            last_retry_ = std::clamp<clock::time_point>(last_retry_ + gap, now + retry_min, now + retry_max);
            return std::chrono::ceil<std::chrono::milliseconds>(last_retry_ - now);
        }
        next_admission_ = std::max<clock::time_point>(next_admission_, now - window) + gap;
    }
    ++admitted_;
    return std::nullopt;
}

}  // namespace sawt::net
