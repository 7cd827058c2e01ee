#include "server/net/fan_out.hpp"

#include "server/net/socket_loop.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <array>
#include <utility>

namespace sawt::net {

namespace {

// Between two slices the core turns so often to everything else: a ballot takes six steps from its socket to its
// receipt, and each would else wait for a slice of a millisecond or two.
constexpr int yields_after_slice = 8;

constexpr std::size_t spread_slices = 32, spread_slice_sends_min = 8, spread_slice_sends_max = 64;
constexpr auto catch_up_max = std::chrono::milliseconds(50);  // after late timers

}  // namespace

frame framed(std::string_view text) {
    std::string bytes;
    bytes.reserve(text.size() + 10);
    append_frame(bytes, opcode::text, text);
    return std::make_shared<const std::string>(std::move(bytes));
}

void fan_out::set_interval_limit(std::chrono::milliseconds limit) {
    newest_limit_ = limit;
    limit_after_round_ = places_.empty() ? limit : std::min(limit_after_round_, limit);
    limit_ = places_.empty() ? limit : std::min(limit_, limit);
}

std::chrono::milliseconds fan_out::wanted_interval() const {
    if (places_.empty()) return {};
    const auto spacing = places_.front().who->load().send_spacing();
    return std::chrono::duration_cast<std::chrono::milliseconds>(spacing * std::ssize(places_));
}

std::chrono::milliseconds fan_out::interval() const { return std::max(pace_, std::min(wanted_interval(), limit_)); }

void fan_out::add(websocket& who) {
    if (!who.is_open()) return;
    if (who.told_by_ == this) {
        places_[who.place_told_].seen = notices_.newest();
        places_[who.place_told_].round = round_;
        return;
    }
    if (who.told_by_ != nullptr) who.told_by_->remove(who);
    who.told_by_ = this;
    who.place_told_ = static_cast<std::uint32_t>(places_.size());
    const bool waits = who.unsent_ != nullptr;
    places_.push_back({&who, waits || !who.wire_.is_plain() ? -1 : who.wire_.descriptor(), notices_.newest(), round_});
    if (waits) ++waiting_;
    if (waits && who.unsent_->blocked) ++behind_;
    // It is up to date, but stands in the ring: whoever the walk has not reached yet must not lose a step to it.
    if (walking_) ++steps_left_;
}

void fan_out::remove(websocket& who) {
    if (who.unsent_ != nullptr) --waiting_;
    if (who.unsent_ != nullptr && who.unsent_->blocked) --behind_;
    const std::size_t at = who.place_told_;
    who.told_by_ = nullptr;
    if (at + 1 != places_.size()) {
        places_[at] = places_.back();
        places_[at].who->place_told_ = static_cast<std::uint32_t>(at);
        // The walk may have passed this place already; once more round costs who is up to date nothing but a glance.
        if (walking_) steps_left_ = places_.size();
    }
    places_.pop_back();
    if (places_.empty() && std::exchange(resting_, false)) rest_->cancel();
    if (places_.empty() && cancel_pause()) walking_ = false;
}

void fan_out::tell(std::string_view subject, frame text) {
    if (places_.empty()) return;  // who comes later is welcomed with how things stand then
    notices_.put(subject, std::move(text));
    // No phone is always the last. But while round follows round, whoever the walk began elsewhere for would wait
    // longer than the others.
    const moment now = std::chrono::steady_clock::now();
    if (!walking_ && !resting_ && now >= next_round_) cursor_ = (cursor_ + send_burst::sends_max) % places_.size();
    if (subject.empty())
        hurry();
    else if (!walking_)
        begin_in_time(false);
}

void fan_out::hurry() {
    if (places_.empty()) return;
    if (cancel_pause()) walking_ = false;
    begin(std::chrono::steady_clock::now());
    is_urgent_ = true;
}

void fan_out::begin(moment at) {
    is_urgent_ = false;
    round_start_ = cursor_;
    limit_after_round_ = newest_limit_;
    next_round_ = at + pace_;
    ++round_;
    told_ = notices_.newest();
    steps_left_ = places_.size();
    if (!std::exchange(walking_, true)) go_on(places_.front().who->home_, 0);
}

void fan_out::begin_in_time(bool has_waited) {
    if (places_.empty() || told_ == notices_.newest()) return;
    const moment now = std::chrono::steady_clock::now();
    // What waited for its time and begins a little late does not put off all that follow.
    if (now >= next_round_) return begin(has_waited && now - next_round_ < pace_ ? next_round_ : now);
    if (std::exchange(resting_, true)) return;
    if (!rest_) rest_.emplace(places_.front().who->home_.home_.context());
    rest_->expires_at(next_round_);
    rest_->async_wait([this](const boost::system::error_code& ended) {
        if (ended) return;
        resting_ = false;
        if (!walking_) begin_in_time(true);
    });
}

void fan_out::go_on(socket_loop& on, int yields) {
    boost::asio::post(on.home_.context(), [this, &on, yields] {
        if (yields > 0)
            go_on(on, yields - 1);
        else
            walk(on);
    });
}

moment::duration fan_out::send_spacing(socket_loop& on) const {
    if (is_urgent_ || places_.empty()) return {};
    const auto sockets = std::ssize(places_);
    return std::max(
        moment::duration(spread_) / sockets, std::min(on.load().send_spacing(), moment::duration(limit_) / sockets));
}

void fan_out::walk_later(socket_loop& on, moment::duration after_last) {
    const moment now = std::chrono::steady_clock::now();
    next_slice_ = std::max<moment>(next_slice_, now - catch_up_max) + after_last;
    if (after_last == moment::duration::zero() || next_slice_ <= now) return go_on(on, yields_after_slice);
    if (!pause_) pause_.emplace(on.home_.context());
    pause_->expires_at(next_slice_);
    pause_->async_wait([this, &on](const boost::system::error_code& cancelled) {
        if (!cancelled) walk(on);
    });
}

// True if the walk was waiting between two slices, and now will not go on by itself.
bool fan_out::cancel_pause() { return pause_ && pause_->cancel() > 0; }

void fan_out::walk(socket_loop& on) {
    struct sending {
        websocket* to;
        bulletin::mark seen;
        const frame* text;
    };
    std::array<sending, send_burst::sends_max> asked;
    std::array<frame, 8> held;  // what is sent in this slice; nearly always one
    std::size_t holding = 0, sends = 0, encrypted = 0, skipped = 0, not_sent = 0;
    const frame* text = nullptr;
    send_burst& burst = on.burst();
    bulletin::mark last_seen = notices_.newest();
    const bulletin::mark newest = notices_.newest();
    if (!is_urgent_) on.load().note_broadcast();
    const auto spacing = send_spacing(on);
    const std::size_t sends_max = spacing == moment::duration::zero()
        ? asked.size()
        : std::clamp(places_.size() / spread_slices, spread_slice_sends_min, spread_slice_sends_max);

    for (; steps_left_ > 0 && sends + encrypted < sends_max && holding < held.size(); --steps_left_, ++cursor_) {
        if (places_.empty()) break;
        if (cursor_ >= places_.size()) cursor_ = 0;
        place& here = places_[cursor_];
        if (here.round == round_) continue;
        here.round = round_;
        if (here.descriptor < 0) {
            if (here.who->unsent_ != nullptr) {
                if (std::exchange(here.owed, true)) ++skipped;
                continue;
            }
            if (frame news = take_news(*here.who)) {
                here.who->give(std::move(news), 0);
                here.who->write_on();
                ++encrypted;
            }
            continue;
        }
        if (holding == 0 || here.seen != last_seen) {
            const frame& news = notices_.since(here.seen);
            if (news == nullptr) {
                take_news(*here.who);
                continue;
            }
            last_seen = here.seen;
            const auto end = held.begin() + static_cast<std::ptrdiff_t>(holding);
            const auto same = std::find(held.begin(), end, news);
            if (same == end) held[holding++] = news;
            text = &*same;
        }
        asked[sends] = {here.who, here.seen, text};
        burst.add(here.descriptor, **text, static_cast<std::uint32_t>(sends++));
        here.seen = newest;
    }

    for (const auto& [tag, sent] : burst.go()) {
        const sending& one = asked[tag];
        if (sent <= 0) ++not_sent;
        if (sent < 0) {
            one.to->break_off();
            continue;
        }
        // Where nothing of it went out, it need not: by the time there is room, something newer holds.
        place& its = places_[one.to->place_told_];
        its.owed = sent == 0;
        if (its.owed) its.seen = one.seen;
        one.to->give(sent == 0 ? nullptr : *one.text, static_cast<std::size_t>(sent));
        one.to->wait_for_room();
    }
    socket_figures::add(on.figures_.deliveries, sends - not_sent);
    if (skipped > 0) socket_figures::add(on.figures_.skipped, skipped);
    if (steps_left_ > 0 && !places_.empty()) return walk_later(on, spacing * static_cast<int>(sends + encrypted));
    steps_left_ = 0;
    cursor_ = round_start_;  // in the same order again, so that nobody waits for nearly two rounds
    limit_ = limit_after_round_;
    walking_ = false;
    if (waiting_ == 0) notices_.forget(told_);
    begin_in_time(true);
}

frame fan_out::take_owed(websocket& who) { return places_[who.place_told_].owed ? take_news(who) : nullptr; }

frame fan_out::take_news(websocket& who) {
    place& its = places_[who.place_told_];
    its.owed = false;
    if (its.seen == notices_.newest()) return nullptr;
    const frame& news = notices_.since(its.seen);
    its.seen = notices_.newest();
    if (news != nullptr)
        socket_figures::add(who.home_.figures_.deliveries, 1);
    else if (who.is_open() && !std::exchange(who.told_behind_, true))
        who.with_->on_behind();
    return news;
}

bool fan_out::must_read(const websocket& who) const { return notices_.must_read(places_[who.place_told_].seen); }

void fan_out::set_waiting(websocket& who, bool waits) {
    if (!waits && who.unsent_->blocked) --behind_;
    place& its = places_[who.place_told_];
    its.descriptor = waits || !who.wire_.is_plain() ? -1 : who.wire_.descriptor();
    waits ? ++waiting_ : --waiting_;
}

}  // namespace sawt::net
