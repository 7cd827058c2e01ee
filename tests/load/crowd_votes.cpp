// What goes out: ballots, or what a relay's publisher sends. Paces do not wait for the server; voters who go as fast as
// they can do.
#include "tests/load/crowd.hpp"

#include <algorithm>

#include <sys/socket.h>

namespace sawt::load {

namespace {

constexpr int margin = 10;          // messages that a phone keeps for pings and a hello
constexpr int unanswered_max = 60;  // the server takes 64
constexpr std::uint32_t window_ms =
    10'100;  // a little longer than the server's ten seconds, which begin later than ours
constexpr double changes_per_s_of_one = 1;  // what one voter may do for hours without being asked for patience

}  // namespace

void crowd::plan() {
    const auto start = static_cast<double>(now_us_);
    const double part = static_cast<double>(mine_.phones) / asked_.phones;
    const auto add = [&](double per_s, number first, number phones, std::uint64_t most) {
        if (per_s > 0 && phones > 0)
            paces_.push_back(
                {.every_us = 1e6 / per_s, .first = first, .phones = phones, .left = most, .due_us = start});
    };
    if (mine_.publishes) {
        add(asked_.tallies_per_s, mine_.phones, 1, UINT64_MAX);
    } else if (mine_.thread == 0 && !speaks_.has_publisher()) {
        const auto few = static_cast<number>(asked_.tallies_per_s / changes_per_s_of_one) + 1;
        add(asked_.tallies_per_s, 0, std::min(few, mine_.phones), UINT64_MAX);
    }
    if (asked_.churn_per_s > 0)
        churn_ = {.every_us = 1e6 / (asked_.churn_per_s * part), .first = 0, .phones = mine_.phones, .due_us = start};
    if (speaks_.has_publisher()) return;
    add(asked_.ballots_per_s * part, 0, mine_.phones, UINT64_MAX);
    if (asked_.once_within_s > 0) add(mine_.phones / asked_.once_within_s, 0, mine_.phones, mine_.phones);
    const auto voters = static_cast<number>(asked_.voters * part + 0.5);
    for (next_voter_ = 0; next_voter_ < std::min(voters, mine_.phones);) {
        const number who = next_voter_++;
        phones_[who].votes_on = true;
        vote_on(who);
    }
}

void crowd::vote() {
    for (pace& each : paces_) {
        while (each.is_due(now_us_)) {
            late_us.add(now_us_ - static_cast<std::int64_t>(each.due_us));
            const number who = each.take();
            if (phones_[who].is == phone::state::there && may_send(phones_[who])) {
                cast(who);
            } else {
                ++not_sent;
            }
        }
    }
}

// As many as may be without a receipt, in one write. Where the server would take no more from this phone, the next one
// goes on in its place.
void crowd::vote_on(number who) {
    phone* one = &phones_[who];
    out_.clear();
    while (step_ == step::measure && one->is == phone::state::there && one->waiting < asked_.in_flight &&
        !ballots.is_full()) {
        if (!may_send(*one)) {
            one->votes_on = false;
            break;
        }
        const std::uint32_t ballot = ballots.add(who, one->last_ballot, now_us_);
        one->last_ballot = ballot;
        ++one->waiting;
        ++one->in_window;
        message_.clear();
        speaks_.publish(message_, {now_us_, ballots.id_of(ballot), ballot});
        say(who, message_);
    }
    if (!out_.empty()) flush(who);
    if (phones_[who].votes_on || step_ != step::measure) return;
    for (number tries = 0; tries < mine_.phones; ++tries) {
        const number next = next_voter_++ % mine_.phones;
        phone& other = phones_[next];
        if (other.votes_on || other.waiting > 0 || other.is != phone::state::there || !may_send(other)) continue;
        other.votes_on = true;
        return vote_on(next);
    }
}

bool crowd::may_send(phone& one) {
    if (speaks_.has_publisher()) return true;
    if (!one.reads) return false;
    if (asked_.messages_per_10s == 0) return one.waiting < unanswered_max;
    const auto now_ms = static_cast<std::uint32_t>(now_us_ / 1000);
    if (now_ms - one.window_ms > window_ms) {
        one.window_ms = now_ms;
        one.in_window = 0;
    }
    return one.in_window + margin < asked_.messages_per_10s && one.waiting < unanswered_max;
}

void crowd::cast(number who) {
    if (ballots.is_full()) return;
    phone& one = phones_[who];
    const std::uint32_t ballot = ballots.add(who, one.last_ballot, now_us_);
    one.last_ballot = ballot;
    ++one.in_window;
    if (speaks_.has_publisher()) {
        ballots.published(ballot, now_us_);
        newest_entry_ = now_us_;
    } else {
        ++one.waiting;
    }
    message_.clear();
    speaks_.publish(message_, {now_us_, ballots.id_of(ballot), ballot});
    out_.clear();
    say(who, message_);
    flush(who);
}

// The same ballots under the same ids, as the page's outbox does.
void crowd::cast_again(number who) {
    int found = 0;
    out_.clear();
    for (std::uint32_t at = phones_[who].last_ballot; found < phones_[who].waiting && at != no_ballot;
         at = ballots[at].before) {
        ballot& one = ballots[at];
        if (one.entry != 0 || one.refused) continue;
        ++found;
        ++one.sent;
        ++phones_[who].in_window;
        message_.clear();
        speaks_.publish(message_, {now_us_, ballots.id_of(at), at});
        say(who, message_);
    }
    if (!out_.empty()) flush(who);
}

// A phone that is not greeted yet is saying hello, which begins with its public key.
void crowd::say(number who, std::string_view message) {
    const auto& channel = channels_[who];
    if (!channel) return add_frame(speaks_.frames(), message);
    std::string box = channel->encrypt(message);
    if (phones_[who].is == phone::state::upgraded)
        box.insert(box.begin(), keys_.public_key.begin(), keys_.public_key.end());
    add_frame(opcode::binary, box);
}

void crowd::add_frame(opcode what, std::string_view payload) {
    append_masked(out_, what, payload, static_cast<std::uint32_t>(random_()));
}

// A phone whose few bytes do not fit into its own socket has a server that does not read.
void crowd::flush(number who) {
    if (::send(phones_[who].socket, out_.data(), out_.size(), MSG_NOSIGNAL) == static_cast<ssize_t>(out_.size()))
        return;
    ++lost_connections;
    lose(who);
}

}  // namespace sawt::load
