#include "tests/load/crowd.hpp"

#include "tests/load/own_descriptors.hpp"

#include <algorithm>
#include <cerrno>

#include <sys/epoll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

namespace sawt::load {

namespace {

using state = phone::state;

constexpr std::size_t buffer_bytes = 1 << 20;   // only what is read into it takes memory
constexpr std::size_t ballots_max = 8'000'000;  // of all threads; the same
constexpr int events_at_once = 1024;
constexpr int events_between_looks_at_the_clock = 16;
constexpr std::int64_t longest_wait_us = 5000;  // how late a thread may notice the next step

// The page's habits (web/shared/socket.js).
constexpr std::int64_t sweep_us = 500'000, quiet_us = 3'000'000, silence_us = 6'000'000, opening_us = 8'000'000;
constexpr std::int64_t speechless_us = 6'000'000;  // the server wants a hello within ten seconds

}  // namespace

crowd::crowd(
    const options& asked, const dialect& speaks, share mine, std::string_view run, course& with, first_arrivals& firsts)
    : ballots(run, mine.thread, ballots_max / static_cast<std::size_t>(asked.threads)),
      asked_(asked),
      speaks_(speaks),
      mine_(mine),
      course_(with),
      firsts_(firsts),
      phones_(mine.phones + (mine.publishes ? 1 : 0)),
      tokens_(phones_.size()),
      channels_(phones_.size()),
      buffer_(buffer_bytes),
      random_(mine.thread + 1) {}

crowd::~crowd() = default;

void crowd::run() {
    take_own_descriptors();
    ::prctl(PR_SET_TIMERSLACK, 1000, 0, 0, 0);
    epoll_ = ::epoll_create1(EPOLL_CLOEXEC);
    began_us_ = now_us_ = now_us();
    while (step_ != step::leave) {
        if (const step next = course_.now(); next != step_) enter(next);
        turn();
        if (!told_ && is_through()) {
            told_ = true;
            course_.through();
        }
    }
    ::close(epoll_);
}

void crowd::enter(step next) {
    if (step_ == step::finish) {
        measured = {so_far_.frames - at_start_.frames, so_far_.bytes - at_start_.bytes,
            so_far_.tallies - at_start_.tallies, so_far_.repeated - at_start_.repeated};
        without_newest = tallies.without_newest(course_.newest());
        count_stalled();
    }
    step_ = next;
    told_ = false;
    if (next == step::ready) {
        at_start_ = so_far_;
        ready_us_ = now_us_;
        stall();
    }
    if (next == step::measure) plan();
    if (next == step::settle) {
        paces_.clear();
        churn_ = {};
        for (phone& one : phones_) one.votes_on = false;
    }
    if (next == step::cut) cut();
    if (next == step::leave) {
        for (number who = 0; who < phones_.size(); ++who)
            if (phones_[who].socket >= 0) leave(who);
    }
}

bool crowd::is_through() const {
    switch (step_) {
        case step::connect: return upgraded_ == phones_.size();
        case step::greet: return there_ == phones_.size();
        case step::settle: return ballots.unanswered() == 0;
        case step::finish:
        case step::cut:
            return there_ == phones_.size() && ballots.unanswered() == 0 &&
                tallies.without_newest(course_.newest()) == 0;
        case step::measure:
            return std::all_of(paces_.begin(), paces_.end(),
                [](const pace& each) { return each.left == 0 || each.left > ballots_max; });
        case step::ready:
        case step::leave: break;
    }
    return true;
}

void crowd::turn() {
    if (step_ == step::connect) connect_more();
    if (step_ == step::greet) greet_more();
    come_back();
    while (churn_.is_due(now_us_)) {
        const number who = churn_.take();
        if (phones_[who].is == state::there && phones_[who].reads && phones_[who].waiting == 0) leave(who);
    }
    vote();
    if (now_us_ - swept_us_ >= sweep_us) sweep();

    std::int64_t until_us = now_us_ + longest_wait_us;
    if (!returning_.empty() && connecting_ < static_cast<number>(asked_.at_once))
        until_us = std::min(until_us, returning_.top().at_us);
    for (const pace& each : paces_)
        if (each.left > 0) until_us = std::min(until_us, static_cast<std::int64_t>(each.due_us));
    if (churn_.every_us > 0) until_us = std::min(until_us, static_cast<std::int64_t>(churn_.due_us));
    const timespec wait{.tv_sec = 0, .tv_nsec = std::max<std::int64_t>(until_us - now_us(), 0) * 1000};
    epoll_event events[events_at_once];
    const int count = ::epoll_pwait2(epoll_, events, events_at_once, &wait, nullptr);
    for (int i = 0; i < count; ++i) {
        if (i % events_between_looks_at_the_clock == 0) now_us_ = now_us();
        const number who = events[i].data.u32;
        if (phones_[who].is == state::connecting && (events[i].events & EPOLLOUT) != 0) ask_upgrade(who);
        if ((events[i].events & ~EPOLLOUT) != 0)
            read(who, (events[i].events & (EPOLLRDHUP | EPOLLHUP | EPOLLERR)) != 0);
    }
    now_us_ = now_us();
    course_.must_reach(newest_entry_);
    if (count > 0 && count < events_at_once && asked_.gather_us > 0) {  // else more waits already
        const timespec gather{.tv_sec = 0, .tv_nsec = asked_.gather_us * 1000L};
        ::nanosleep(&gather, nullptr);
    }
}

void crowd::sweep() {
    const std::int64_t since_last = now_us_ - swept_us_;
    swept_us_ = now_us_;
    for (number who = 0; who < phones_.size(); ++who) {
        phone& one = phones_[who];
        const std::int64_t silent = now_us_ - one.heard_us - (one.is == state::there ? one.pace_us : 0);
        if (one.is == state::upgraded && silent >= speechless_us) greet(who);
        if (one.is == state::connecting || one.is == state::upgrading || one.is == state::greeted) {
            if (silent >= opening_us) lose(who);
        } else if (one.is == state::there && one.reads && !speaks_.ping().empty() && silent >= quiet_us) {
            if (silent >= silence_us) {
                ++lost_connections;
                lose(who);
            } else if (silent / quiet_us != (silent - since_last) / quiet_us) {
                out_.clear();
                say(who, speaks_.ping());
                flush(who);
            }
        }
    }
}

// The last of each hundred, so that the first few, who may have to vote, read.
bool crowd::stalls(number who) const {
    return asked_.stalled_percent > 0 && who < mine_.phones &&
        (mine_.first + who) % 100 >= 100 - asked_.stalled_percent;
}

void crowd::stall() {
    for (number who = 0; who < mine_.phones; ++who) {
        phone& one = phones_[who];
        if (!stalls(who) || one.is != state::there) continue;
        one.reads = false;
        tallies.leave(one.has, now_us_);
        ::epoll_ctl(epoll_, EPOLL_CTL_DEL, one.socket, nullptr);
        ++stalled;
    }
}

// Whom the server gave up on: behind what it had sent stands the end.
void crowd::count_stalled() {
    for (number who = 0; who < mine_.phones; ++who) {
        if (phones_[who].reads || phones_[who].socket < 0) continue;
        ssize_t got = 0;
        while ((got = ::recv(phones_[who].socket, buffer_.data(), buffer_.size(), 0)) > 0) {
        }
        if (got == 0 || errno != EAGAIN) ++stalled_closed;
    }
}

}  // namespace sawt::load
