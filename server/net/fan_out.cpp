#include "server/net/fan_out.hpp"

#include "server/net/socket_loop.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <array>
#include <span>
#include <utility>

namespace sawt::net {

namespace {

// Between two slices the core turns so often to everything else: a ballot takes six steps from its socket to its
// receipt, and each would else wait for a slice of a millisecond or two.
constexpr int yields_after_slice = 8;

constexpr std::size_t spread_slices = 32, spread_slice_min = 8;
constexpr std::size_t new_followers_max = 32;                 // more would be a burst of single sends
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

std::chrono::milliseconds fan_out::interval() const {
    return std::max({pace_, spread_, std::min(wanted_interval(), limit_)});
}

void fan_out::add(websocket& who) {
    if (!who.is_open()) return;
    if (who.told_by_ == this) {
        places_[who.place_told_].seen.common = notices_.newest();
        places_[who.place_told_].round = round_;
        return;
    }
    if (who.told_by_ != nullptr) who.told_by_->remove(who);
    who.told_by_ = this;
    who.place_told_ = static_cast<std::uint32_t>(places_.size());
    const bool waits = who.unsent_ != nullptr;
    const int descriptor = waits || !who.takes_shared_frames() ? -1 : who.wire_.descriptor();
    places_.push_back({&who, topic_id::none, {notices_.newest(), 0}, descriptor, round_});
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
    std::erase(new_followers_, &who);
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
    topics_.remove(subject);      // the new notice may show less, so no later follower may get the old one
    if (places_.empty()) return;  // who comes later is welcomed with how things stand then
    notices_.put(subject, std::move(text));
    start_round(subject.empty());
}

void fan_out::follow(websocket& who, topic_id topic) {
    if (who.told_by_ != this) return;
    place& its = places_[who.place_told_];
    its.topic = topic;
    its.seen.followed = 0;
    std::erase(new_followers_, &who);
    if (topic == topic_id::none) return;
    // A phone follows as it votes, so the next tally has its own ballot.
    if (new_followers_.size() == new_followers_max) new_followers_.erase(new_followers_.begin());
    new_followers_.push_back(&who);
    send_now(who);
}

void fan_out::tell_followers(topic_id topic, std::string_view subject, frame text) {
    topics_.put(topic, subject, std::move(text));
    for (websocket* who : std::exchange(new_followers_, {})) {
        if (places_[who->place_told_].topic == topic)
            send_now(*who);
        else
            new_followers_.push_back(who);
    }
    if (!places_.empty()) start_round(false);
}

void fan_out::send_now(websocket& who) {
    if (who.unsent_ != nullptr) {
        places_[who.place_told_].owed = true;
    } else if (frame news = take_news(who)) {
        who.give(std::move(news), 0);
        who.write_on();
    }
}

void fan_out::start_round(bool is_urgent) {
    // No phone is always the last. But while round follows round, whoever the walk began elsewhere for would wait
    // longer than the others.
    const moment now = std::chrono::steady_clock::now();
    if (!walking_ && !resting_ && now >= next_round_ + pace_)
        cursor_ = (cursor_ + send_burst::sends_max) % places_.size();
    if (is_urgent)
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
    next_slice_ = at;
    ++round_;
    told_ = {notices_.newest(), topics_.newest()};
    steps_left_ = places_.size();
    if (!std::exchange(walking_, true)) go_on(places_.front().who->home_, 0);
}

void fan_out::begin_in_time(bool has_waited) {
    if (places_.empty() || (told_.common == notices_.newest() && told_.followed == topics_.newest())) return;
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

// A spread round takes its time for each socket, whether that has news or not, so that each has its turn at a steady
// interval.
void fan_out::walk(socket_loop& on) {
    struct message {
        bulletin::mark after;
        const topic_notices::notice* followed;
        frame text;
    };
    struct sending {
        websocket* to;
        position seen;
        const frame* text;
    };
    std::array<sending, send_burst::sends_max> asked;
    std::array<message, 16> messages;  // what is sent in this slice; nearly always one or two
    std::size_t different = 0, visited = 0, sends = 0, skipped = 0, not_sent = 0;
    send_burst& burst = on.burst();
    const position newest{notices_.newest(), topics_.newest()};
    if (!is_urgent_) on.load().note_broadcast();
    const auto spacing = send_spacing(on);
    const std::size_t slice = spacing == moment::duration::zero()
        ? asked.size()
        : std::clamp(places_.size() / spread_slices, spread_slice_min, asked.size());

    for (; steps_left_ > 0 && visited < slice && different < messages.size(); --steps_left_, ++cursor_) {
        if (places_.empty()) break;
        if (cursor_ >= places_.size()) cursor_ = 0;
        place& here = places_[cursor_];
        if (here.round == round_) continue;
        here.round = round_;
        ++visited;
        const auto* followed = topics_.after(here.topic, here.seen.followed);
        if (followed == nullptr && here.seen.common == newest.common) continue;
        if (here.descriptor < 0) {
            if (here.who->unsent_ != nullptr && here.owed) ++skipped;
            send_now(*here.who);
            continue;
        }
        const auto known = std::span(messages).first(different);
        const auto same = std::ranges::find_if(
            known, [&](const message& one) { return one.after == here.seen.common && one.followed == followed; });
        message& its = same == known.end() ? messages[different++] : *same;
        if (same == known.end()) its = {here.seen.common, followed, news_after(here.seen.common, followed)};
        if (its.text == nullptr) {
            take_news(*here.who);  // it is too far behind
            continue;
        }
        asked[sends] = {here.who, here.seen, &its.text};
        burst.add(here.descriptor, *its.text, static_cast<std::uint32_t>(sends++));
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
    const auto slice_time = spacing * static_cast<int>(visited);
    if (steps_left_ > 0 && !places_.empty()) return walk_later(on, slice_time);
    if (slice_time != moment::duration::zero()) next_round_ = std::max(next_round_, next_slice_ + slice_time);
    steps_left_ = 0;
    cursor_ = round_start_;  // in the same order again, so that nobody waits for nearly two rounds
    limit_ = limit_after_round_;
    walking_ = false;
    if (waiting_ == 0) notices_.forget(told_.common);
    begin_in_time(true);
}

frame fan_out::take_owed(websocket& who) { return places_[who.place_told_].owed ? take_news(who) : nullptr; }

// The followed notice comes last, because a common one with its subject would have removed it.
frame fan_out::news_after(bulletin::mark seen, const topic_notices::notice* followed) {
    if (followed == nullptr) return notices_.since(seen);
    if (seen == notices_.newest()) return followed->text;
    const frame& common = notices_.since(seen);
    return common == nullptr ? nullptr : std::make_shared<const std::string>(*common + *followed->text);
}

frame fan_out::take_news(websocket& who) {
    place& its = places_[who.place_told_];
    its.owed = false;
    const auto* followed = topics_.after(its.topic, its.seen.followed);
    if (followed == nullptr && its.seen.common == notices_.newest()) return nullptr;
    frame news = news_after(its.seen.common, followed);
    its.seen = {notices_.newest(), topics_.newest()};
    if (news != nullptr)
        socket_figures::add(who.home_.figures_.deliveries, 1);
    else if (who.is_open() && !std::exchange(who.told_behind_, true))
        who.with_->on_behind();
    return news != nullptr && who.encrypts_broadcasts_ ? who.encrypted(*news) : news;
}

bool fan_out::must_read(const websocket& who) const { return notices_.must_read(places_[who.place_told_].seen.common); }

void fan_out::set_waiting(websocket& who, bool waits) {
    if (!waits && who.unsent_->blocked) --behind_;
    place& its = places_[who.place_told_];
    its.descriptor = waits || !who.takes_shared_frames() ? -1 : who.wire_.descriptor();
    waits ? ++waiting_ : --waiting_;
}

}  // namespace sawt::net
