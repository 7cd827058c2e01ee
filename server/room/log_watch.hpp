// Whether a room's log saves. A log may neither answer nor fail, as a disk that stands still does, or a commit without
// its quorum: so silence counts as trouble too. Pure: time comes in, in milliseconds.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

namespace sawt::room {

class log_watch {
public:
    // Chosen: far above any sound commit, and below the two seconds after which a phone begins to doubt.
    static constexpr std::int64_t silent_ms = 1500;

    bool is_saving() const { return !failed_ && !silent_; }

    // Nothing is taken. A log of one's own that has failed is tried again by what comes; a shared one by its looks.
    bool is_paused() const { return silent_ || (failed_ && is_shared()); }
    bool is_shared() const { return confirmed_.has_value(); }

    void tick(bool something_waits, std::int64_t now_ms) {
        waits_ = something_waits ? std::optional(waits_.value_or(now_ms)) : std::nullopt;
        silent_ = waits_ && now_ms - *waits_ >= silent_ms;
    }

    void answered() {
        tick(false, 0);
        if (!is_shared()) failed_.reset();
    }

    void failed(std::int64_t now_ms) { failed_ = now_ms; }

    // A node that stood still waits for a look that began after it woke: what lay in its sockets meanwhile may have
    // been overtaken by a later ballot at another node. The clock may have been set back.
    void confirmed(std::int64_t as_of_ms, std::int64_t now_ms) {
        const std::int64_t before = std::min(confirmed_.value_or(as_of_ms), now_ms);
        if (!failed_ && now_ms - before >= silent_ms) failed_ = now_ms;
        if (failed_) failed_ = std::min(*failed_, now_ms);
        confirmed_ = std::max(before, as_of_ms);
        if (failed_ && as_of_ms >= *failed_ && now_ms - as_of_ms < silent_ms) failed_.reset();
    }

private:
    std::optional<std::int64_t> waits_, failed_, confirmed_;  // since when, when, as of when
    bool silent_ = false;
};

}  // namespace sawt::room
