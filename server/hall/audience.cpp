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
constexpr std::array<std::chrono::milliseconds, 4> intervals{unannounced_interval, 2s, 4s, 8s};

constexpr auto live_interval_per_phone = 4ms, live_interval_max = 1200ms;
constexpr auto spread_per_phone = 2ms, spread_max = 600ms;  // less than `unannounced_interval`

std::chrono::milliseconds interval_above(std::chrono::milliseconds least) {
    return *std::lower_bound(intervals.begin(), intervals.end() - 1, least);
}

}  // namespace

audience::audience(boost::asio::io_context& core, int phone_tallies_a_second)
    : live_(std::make_shared<live_tallies>(core)),
      live_interval_min_(1000 / phone_tallies_a_second),
      announced_interval_(unannounced_interval) {
    for (net::fan_out& role : by_role_) role.set_pace(std::chrono::milliseconds(1000 / tallies_a_second));
    // The projector gets every tally at once; the room already limits how often it counts.
    by_role_[static_cast<std::size_t>(core::role::stage)].set_pace(std::chrono::milliseconds(0));
    for (net::fan_out* voters :
        {&by_role_[static_cast<std::size_t>(core::role::voter)], &paced_voters_, &on_demand_voters_}) {
        voters->set_pace(std::chrono::milliseconds(1000 / phone_tallies_a_second));
        voters->set_interval_limit(unannounced_interval);
    }
}

// The phones of a room share one Wi-Fi, so the more there are, the less often each gets a tally, and the more time a
// heartbeat takes to go round.
void audience::fit_to_room(std::size_t room_size) {
    const auto phones = static_cast<std::int64_t>(room_size);
    live_->set_interval(std::max({live_interval_min_, std::min(phones * live_interval_per_phone, live_interval_max),
        std::min(on_demand_voters_.wanted_interval(), intervals.back())}));
    on_demand_voters_.set_spread(std::min(phones * spread_per_phone, spread_max));
}

// Announces more than is needed now, because a longer interval takes effect only after everybody has heard of it.
void audience::announce_pace() {
    const auto wanted = std::max(paced_voters_.wanted_interval(), on_demand_voters_.wanted_interval());
    const auto interval = std::clamp(announced_interval_, interval_above(wanted * 2), interval_above(wanted * 4));
    if (interval == std::exchange(announced_interval_, interval)) return;
    for (net::fan_out* voters : {&paced_voters_, &on_demand_voters_}) {
        voters->set_interval_limit(interval);  // first, since telling may begin the round that carries the message
        voters->tell("pace", net::framed(core::pace_frame(interval.count())));
    }
}

std::chrono::milliseconds audience::tally_interval() const {
    return std::max({paced_voters_.interval(), by_role_[static_cast<std::size_t>(core::role::voter)].interval(),
        live_->interval()});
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
    live_->unfollow(at);
    free_.push_back(at);
}

void audience::follow(std::uint64_t number, std::string item) {
    session* const who = find(number);
    if (who == nullptr) return;
    const auto at = static_cast<std::uint32_t>(number);
    if (item.empty())
        live_->unfollow(at);
    else
        live_->follow(at, *who, std::move(item));
}

net::fan_out& audience::listeners_for(const session& who, const saying& welcome) {
    if (who.is_on_demand()) return on_demand_voters_;
    return who.is_paced() ? paced_voters_ : listeners_of(welcome);
}

void audience::tell_voters(const saying& one) {
    paced_voters_.tell(one.text, one.shared);
    if (one.live != nullptr) {
        live_->put(one.live->item, one.text, one.live->text);
    } else {
        live_->supersede(one.text);
        on_demand_voters_.tell(one.text, one.shared);
    }
    announce_pace();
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
            if (one.to == core::role::voter) paced_voters_.hurry();
            if (one.to == core::role::voter) on_demand_voters_.hurry();
            continue;
        }
        if (one.what == saying::kind::broadcast) {
            if (one.feed == 0 && one.to == core::role::voter) tell_voters(one);
            listeners_of(one).tell(one.text, std::move(one.shared));
            continue;
        }
        session* const who = find(one.number);
        if (who == nullptr) continue;  // it has left meanwhile
        // The welcome says how things stand, so what is told from now on follows it.
        if (one.what == saying::kind::welcome) who->listen_to(listeners_for(*who, one));
        std::uint32_t& questions_seen = seats_[one.number & 0xffffffffu].questions_seen;
        if (one.what == saying::kind::welcome) questions_seen = 0;
        if (one.what == saying::kind::dismiss)
            who->say_bye(one.text, one.in);
        else if (one.what == saying::kind::subscribe)
            questions_seen = questions_version_;  // its welcome has one at least as new
        else
            who->say(std::string(std::move(one.text)));  // let go at once: the next welcome takes its room
        if (one.what == saying::kind::welcome && who->is_paced() && announced_interval_ != unannounced_interval)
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
    std::size_t all = paced_voters_.behind() + on_demand_voters_.behind();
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
