// What comes in. Nearly all of it is the same few messages over and over, so a message is compared with the last ones
// that went to all before anybody looks into it.
#include "tests/load/crowd.hpp"

#include <algorithm>
#include <cerrno>

#include <sys/socket.h>

namespace sawt::load {

void crowd::read(number who, bool to_the_end) {
    while (phones_[who].socket >= 0) {
        std::size_t held = 0;
        if (!unfinished_.empty()) {
            if (const auto found = unfinished_.find(who); found != unfinished_.end()) {
                held = found->second.copy(buffer_.data(), buffer_.size());
                unfinished_.erase(found);
            }
        }
        const ssize_t got = ::recv(phones_[who].socket, buffer_.data() + held, buffer_.size() - held, 0);
        if (got == 0 || (got < 0 && errno != EAGAIN) || held == buffer_.size()) {
            if (step_ != step::leave) ++lost_connections;
            return lose(who);
        }
        std::string_view bytes(buffer_.data(), held + static_cast<std::size_t>(got < 0 ? 0 : got));
        if (phones_[who].is == phone::state::upgrading) take_upgrade(who, bytes);
        if (phones_[who].is >= phone::state::upgraded)
            while (!bytes.empty() && take_frames(who, bytes)) {
            }
        // Receipts that came together are answered together.
        if (phones_[who].votes_on) vote_on(who);
        if (!bytes.empty() && phones_[who].socket >= 0) unfinished_[who] = bytes;
        // What did not fill the buffer was all there is, unless the end of the connection stands behind it.
        if (got < 0 || (!to_the_end && held + static_cast<std::size_t>(got) < buffer_.size())) return;
    }
}

// One frame. False where the rest has still to come, or the connection is gone.
bool crowd::take_frames(number who, std::string_view& bytes) {
    const auto frame = frame_at(bytes);
    if (!frame) return false;
    bytes.remove_prefix(frame->bytes);
    phone& one = phones_[who];
    one.heard_us = now_us_;
    ++so_far_.frames;
    so_far_.bytes += frame->bytes;
    if (frame->what == opcode::binary && channels_[who]) {
        take(who, channels_[who]->decrypt(frame->payload).value());
    } else if (frame->what == opcode::text || frame->what == opcode::binary) {
        take(who, frame->payload);
    } else if (frame->what == opcode::ping) {
        out_.clear();
        add_frame(opcode::pong, frame->payload);
        flush(who);
    } else if (frame->what == opcode::close) {
        if (step_ != step::leave) ++lost_connections;
        lose(who);
    }
    return one.socket >= 0;
}

void crowd::take(number who, std::string_view message) {
    for (std::size_t i = 0; i < known_.size(); ++i) {
        const known_message& known = known_[(newest_known_ - i) % known_.size()];
        if (known.text != message) continue;
        if (known.is_tally) take_tally(phones_[who], known.tally);
        return;
    }
    const heard what = speaks_.hear(message);
    if (what.to_all) {
        known_message& known = known_[++newest_known_ % known_.size()];
        known.text = message;
        known.is_tally = what.what == heard::kind::tally;
        if (known.is_tally) known.tally = tallies.met(what.stamp, firsts_, now_us_);
    }
    if (!what.answer.empty()) {
        out_.clear();
        say(who, what.answer);
        flush(who);
    }
    number whose = who;
    switch (what.what) {
        case heard::kind::tally: return take_tally(phones_[who], known_[newest_known_ % known_.size()].tally);
        case heard::kind::welcome:
            if (!what.id.empty()) tokens_[who] = what.id;
            phones_[who].pace_us = 0;
            return arrive(who, what.stamp);
        case heard::kind::receipt:
            newest_entry_ = std::max(newest_entry_, what.stamp);
            if (!ballots.receipt(what.id, what.stamp, now_us_, whose)) return;
            break;
        case heard::kind::refused:
            if (!ballots.refusal(what.id, what.reason, whose)) return;
            break;
        case heard::kind::bye: {
            const auto known = byes.find(what.reason);
            if (known == byes.end())
                byes.emplace(what.reason, 1);
            else
                ++known->second;
            return lose(who, what.retry_ms);
        }
        case heard::kind::pace: phones_[who].pace_us = 1000 * what.stamp; return;
        case heard::kind::other: return;
    }
    --phones_[whose].waiting;
}

void crowd::take_tally(phone& one, arrivals::place which) {
    if (one.is != phone::state::there || !one.reads) return;
    const arrivals::place had = one.has;
    if (!tallies.move(one.has, which, now_us_)) {
        ++so_far_.repeated;
        return;
    }
    ++so_far_.tallies;
    if (step_ < step::ready || step_ > step::finish) return;
    // A tally that was sent while the phones joined is older than the measurement.
    if (had->second.first_us >= ready_us_) age_us.add(now_us_ - had->second.first_us);
    lag_us.add(now_us_ - which->second.first_us);
}

}  // namespace sawt::load
