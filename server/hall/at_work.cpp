#include "server/hall/at_work.hpp"

#include "server/platform/clock.hpp"
#include "server/platform/process.hpp"

#include <algorithm>

namespace sawt::hall {

namespace {

constexpr auto relaxed = std::memory_order_relaxed;

// What the others may know of a thread. Never given back: the threads of a server are there from its start to its end.
struct work_place {
    std::atomic<work_mark> workshop = 0;
    std::atomic<std::uint64_t> turn = 0;  // which piece of work this is
    std::atomic<std::int64_t> patience_s = 0;
    std::atomic<bool> has_clock = false;
    platform::thread_clock clock{};
    alignas(64) std::array<char, 32 * 1024> stack{};  // for a signal handler, where the thread's own has run out
};

std::array<work_place, work_watch::threads_max> work_places;
std::atomic<std::size_t> places_taken = 0;
thread_local work_place* own_place = nullptr;
thread_local work_mark unwatched = 0;

work_place* place_here() noexcept {
    if (own_place != nullptr) return own_place;
    const std::size_t at = places_taken.fetch_add(1, relaxed);
    if (at >= work_places.size()) return nullptr;
    own_place = &work_places[at];
    platform::use_crash_stack(own_place->stack);
    if (const auto clock = platform::this_thread_clock()) {
        own_place->clock = *clock;
        own_place->has_clock.store(true, std::memory_order_release);
    }
    return own_place;
}

work_mark mark_of(std::string_view workshop) noexcept {
    work_mark mark = 0;
    for (const char c : workshop.substr(0, sizeof mark)) mark = mark << 8 | static_cast<unsigned char>(c);
    return mark;
}

}  // namespace

at_work::at_work(std::string_view workshop, std::chrono::seconds patience) noexcept : before_(now()) {
    work_place* const here = place_here();
    if (here == nullptr) {
        unwatched = mark_of(workshop);
        return;
    }
    if (before_ == 0) {
        here->patience_s.store(patience.count(), relaxed);
        here->turn.store(here->turn.load(relaxed) + 1, relaxed);
    }
    here->workshop.store(mark_of(workshop), relaxed);
}

at_work::~at_work() {
    if (own_place == nullptr)
        unwatched = before_;
    else
        own_place->workshop.store(before_, relaxed);
}

work_mark at_work::now() noexcept { return own_place == nullptr ? unwatched : own_place->workshop.load(relaxed); }

std::optional<work_mark> work_watch::endless() {
    for (std::size_t i = 0; i < std::min(places_taken.load(relaxed), work_places.size()); ++i) {
        const work_place& one = work_places[i];
        const work_mark workshop = one.workshop.load(relaxed);
        const std::uint64_t turn = one.turn.load(relaxed);
        if (workshop == 0 || !one.has_clock.load(std::memory_order_acquire)) continue;
        const auto now = platform::time_used(one.clock);
        if (!now) continue;
        if (seen_[i].turn != turn)
            seen_[i] = {turn, *now};
        else if (*now - seen_[i].began > std::chrono::seconds(one.patience_s.load(relaxed)))
            return workshop;
    }
    return std::nullopt;
}

}  // namespace sawt::hall
