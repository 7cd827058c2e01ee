#include "server/hall/audience.hpp"

#include "server/core/frames.hpp"
#include "server/hall/session.hpp"
#include "server/room/question_feed.hpp"

#include <algorithm>
#include <utility>

namespace sawt::hall {

namespace {

using namespace std::chrono_literals;

constexpr int tallies_a_second = 10;  // on the console

// Every client allows a heartbeat to be one second late. Longer intervals have to be announced.
constexpr auto unannounced_interval = 800ms;
constexpr auto spread_per_phone = 4ms, spread_max = 1200ms;
constexpr std::array<std::chrono::milliseconds, 5> intervals{unannounced_interval, spread_max, 2s, 4s, 8s};

std::chrono::milliseconds interval_above(std::chrono::milliseconds least) {
    return *std::lower_bound(intervals.begin(), intervals.end() - 1, least);
}

}  // namespace

audience::audience(int phone_tallies_a_second) : announced_interval_(unannounced_interval) {
    for (net::fan_out& role : by_role_) role.set_pace(std::chrono::milliseconds(1000 / tallies_a_second));
    // The projector gets every tally at once; the room already limits how often it counts.
    by_role_[static_cast<std::size_t>(core::role::stage)].set_pace(std::chrono::milliseconds(0));
    voters().set_pace(std::chrono::milliseconds(1000 / phone_tallies_a_second));
    voters().set_interval_limit(unannounced_interval);
}

// The phones of a room share one Wi-Fi, so the more there are, the less often each gets a tally. The sends are spread
// over that time, so that receipts do not queue behind a burst.
void audience::fit_to_room(std::size_t room_size) {
    spread_ = std::min(static_cast<std::int64_t>(room_size) * spread_per_phone, spread_max);
    voters().set_spread(spread_);
}

// Announces more than the load needs now, because a longer interval takes effect only after everybody has heard of it.
void audience::announce_pace() {
    const auto wanted = voters().wanted_interval();
    const auto interval = std::clamp(announced_interval_, interval_above(std::max(spread_, wanted * 2)),
        interval_above(std::max(spread_, wanted * 4)));
    if (interval == std::exchange(announced_interval_, interval)) return;
    voters().set_interval_limit(interval);  // first, since telling may begin the round that carries the message
    voters().tell("pace", net::framed(core::pace_frame(interval.count())));
}

std::chrono::milliseconds audience::tally_interval() const {
    return by_role_[static_cast<std::size_t>(core::role::voter)].interval();
}

std::uint64_t audience::enter(session& who) {
    if (free_.empty()) {
        free_.push_back(static_cast<std::uint32_t>(seats_.size()));
        seats_.emplace_back();
    }
    const std::uint32_t at = free_.back();
    free_.pop_back();
    seats_[at].who = &who;
    return std::uint64_t{++seats_[at].turn} << 32 | at;
}

session* audience::find(std::uint64_t number) const {
    const seat& at = seats_[number & 0xffffffffu];
    return at.turn == number >> 32 ? at.who : nullptr;
}

void audience::leave(std::uint64_t number) {
    if (find(number) == nullptr) return;
    const auto at = static_cast<std::uint32_t>(number);
    seats_[at].who = nullptr;
    seats_[at].questions_seen = 0;
    free_.push_back(at);
}

void audience::broadcast(saying& one) {
    net::fan_out& listeners = listeners_of(one);
    if (one.topic == net::topic_id::none)
        listeners.tell(one.text, std::move(one.shared));
    else
        listeners.tell_followers(one.topic, one.text, std::move(one.shared));
    if (&listeners == &voters()) announce_pace();
}

net::fan_out& audience::listeners_of(const saying& one) {
    return one.feed == 0 ? by_role_[static_cast<std::size_t>(one.to)] : by_feed_[one.feed];
}

void audience::hear(std::vector<saying> all, std::size_t room_size) {
    fit_to_room(room_size);
    for (saying& one : all) {
        if (one.what == saying::kind::questions) {
            send_questions_to_some(std::move(one.shared), one.number);
            continue;
        }
        if (one.what == saying::kind::hurry) {
            listeners_of(one).hurry();
            continue;
        }
        if (one.what == saying::kind::broadcast) {
            broadcast(one);
            continue;
        }
        session* const who = find(one.number);
        if (who == nullptr) continue;  // it has left meanwhile
        // The welcome says how things stand, so what is told from now on follows it.
        if (one.what == saying::kind::welcome) who->listen_to(listeners_of(one), one.to);
        std::uint32_t& questions_seen = seats_[one.number & 0xffffffffu].questions_seen;
        if (one.what == saying::kind::welcome) questions_seen = 0;
        if (one.what == saying::kind::dismiss)
            who->say_bye(one.text, one.in);
        else if (one.what == saying::kind::subscribe)
            questions_seen = questions_version_;  // its welcome has one at least as new
        else
            who->say(std::string(std::move(one.text)));  // let go at once: the next welcome takes its room
        if (one.what == saying::kind::welcome && &listeners_of(one) == &voters() &&
            announced_interval_ != unannounced_interval)
            who->say(core::pace_frame(announced_interval_.count()));
    }
}

// A snapshot is some twenty times the size of a tally. Sent to all at once, it would hold up receipts here and on the
// venue's Wi-Fi, so each tick serves its share of two seconds. Ticks are most frequent, and shares smallest, while
// people vote.
void audience::send_questions_to_some(net::frame newest, std::uint64_t elapsed_ms) {
    const auto cycle_ms =  // longer under load, in step with tallies
        static_cast<std::uint64_t>(
            std::max<std::int64_t>(room::question_feed::phone_interval_ms, 2 * tally_interval().count()));
    constexpr std::uint64_t seats_min = 300;  // as if there were this many, so that a small room is served sooner
    const std::uint64_t share = std::max<std::uint64_t>(seats_.size(), seats_min) * elapsed_ms / cycle_ms + 1;
    if (newest != questions_) ++questions_version_;
    questions_ = std::move(newest);
    for (auto left = std::min<std::uint64_t>(seats_.size(), share); left > 0; --left) {
        next_seat_ = (next_seat_ + 1) % seats_.size();
        seat& at = seats_[next_seat_];
        if (at.questions_seen != 0 && at.questions_seen != questions_version_ && at.who->offer(*questions_))
            at.questions_seen = questions_version_;
    }
}

std::size_t audience::behind() const {
    std::size_t all = 0;
    for (const net::fan_out& role : by_role_) all += role.behind();
    return all;
}

void audience::dismiss_revoked_watchers() {
    for (const seat& at : seats_)
        if (at.who != nullptr) at.who->end_if_revoked();
}

void audience::dismiss_all(std::string_view reason) {
    for (const seat& at : seats_)
        if (at.who != nullptr) at.who->say_bye(reason);
}

}  // namespace sawt::hall
