#include "server/net/websocket.hpp"

#include "server/net/fan_out.hpp"
#include "server/net/socket_loop.hpp"
#include "server/net/socket_options.hpp"

#include <sys/epoll.h>

#include <utility>

namespace sawt::net {

namespace {

using std::chrono::seconds;

constexpr auto goodbye_time = seconds(2);  // chosen: for our last words, and again for the peer's
constexpr int reads_at_once = 16;          // who talks without end lets others in between
constexpr std::size_t unsent_bytes_max =
    4 * 1024 * 1024;                                   // of one client's own messages; one large welcome may be more
constexpr std::size_t sent_bytes_max = 64 * 1024;      // kept of what went out, before it is cut off
constexpr std::size_t unread_answers_max = 16 * 1024;  // in bytes; who has more waiting is not heard
constexpr int idle_frames_max = 100;                   // a second; a browser sends a pong for each ping of ours

// How long the first frame of `frames` is. They are ours, so the head is whole and not masked.
std::size_t first_frame_bytes(std::string_view frames) {
    const auto byte = [&](std::size_t at) { return static_cast<std::size_t>(static_cast<unsigned char>(frames[at])); };
    const std::size_t length_bytes = byte(1) == 127 ? 8 : byte(1) == 126 ? 2 : 0;
    if (length_bytes == 0) return 2 + byte(1);
    std::size_t length = 0;
    for (std::size_t i = 0; i < length_bytes; ++i) length = length << 8 | byte(2 + i);
    return 2 + length_bytes + length;
}

}  // namespace

websocket::websocket(socket_loop& home, wire over)
    : home_(home), wire_(std::move(over)), heard_(std::chrono::steady_clock::now()) {}

websocket::~websocket() = default;

// ---- reading
// -----------------------------------------------------------------------------------------------------------------------

void websocket::on_ready(std::uint32_t events) {
    if (stage_ == stage::over) return;
    if ((events & EPOLLOUT) != 0 && unsent_ != nullptr) write_on();
    if ((events & (EPOLLIN | EPOLLRDHUP | EPOLLHUP | EPOLLERR)) == 0) return;
    unread_ = (events & ~(EPOLLIN | EPOLLOUT)) != 0;  // the end stands behind what is to be read, and is told only once
    read_on();
}

bool websocket::is_deaf() const {
    if (!is_open()) return false;  // the peer's goodbye is waited for
    return held_ || (unsent_ != nullptr && unsent_->own_bytes() > unread_answers_max);
}

void websocket::go_on() {
    held_ = false;
    if (unread_) home_.attend(*this);
}

void websocket::read_on() {
    if (!is_deaf())
        if (const auto before = std::exchange(unheard_, nullptr)) take(*before);
    const std::span<char> buffer(home_.buffer_);
    for (int reads = 0; stage_ != stage::over && reads < reads_at_once; ++reads) {
        if (is_deaf()) {
            unread_ = true;  // read on when it has been answered, or has read
            return;
        }
        const auto got = wire_.read(buffer);
        if (got < 0) {
            if (unsent_ != nullptr) write_on();  // it may have ended its side alone, and still read
            return break_off();
        }
        if (got == 0) {
            unread_ = false;
            return;
        }
        heard_ = std::chrono::steady_clock::now();
        pinged_ = false;
        take(buffer.first(static_cast<std::size_t>(got)));
        // Less than there was room for: the kernel has no more, and says so when more comes.
        if (!unread_ && wire_.is_plain() && static_cast<std::size_t>(got) < buffer.size()) return;
    }
    unread_ = true;
    home_.attend(*this);
}

void websocket::take(std::span<char> bytes) {
    const http_limits& limits = home_.home_.limits();
    while (!peer_has_left_) {
        if (is_deaf() && !bytes.empty()) {
            unheard_ = std::make_unique<std::string>(bytes.data(), bytes.size());
            unread_ = true;
            return;
        }
        const arrival next = reader_.next(bytes, limits.message_bytes_max);
        switch (next.what) {
            case arrival::kind::nothing: return;
            case arrival::kind::text:
                if (!is_open()) break;
                socket_figures::add(home_.figures_.messages, 1);
                with_->on_text(next.payload);
                break;
            case arrival::kind::binary:
                if (!is_open()) break;
                if (limits.takes_binary)
                    with_->on_binary(next.payload);
                else
                    refuse(close_code::not_text);
                break;
            case arrival::kind::ping:
            case arrival::kind::pong:
                if (++idle_frames_ > idle_frames_max) return end_of(close_code::against_policy);
                if (next.what == arrival::kind::ping) add(opcode::pong, next.payload);
                break;
            case arrival::kind::close:
                peer_has_left_ = true;
                if (is_open()) part(next.code, {});
                home_.attend(*this);
                break;
            case arrival::kind::fault: return end_of(next.code);
        }
    }
}

void websocket::end_of(std::uint16_t broken_rule) {
    peer_has_left_ = broke_rules_ = true;
    refuse(broken_rule);
    home_.attend(*this);
}

void websocket::refuse(std::uint16_t code) {
    if (!is_open()) return;
    if (code != close_code::protocol_error) with_->on_bad(code);
    if (is_open()) part(code, {});
}

// ---- writing
// -----------------------------------------------------------------------------------------------------------------------

std::string& websocket::outgoing() {
    if (unsent_ == nullptr) {
        unsent_ = home_.spare();
        if (told_by_ != nullptr) told_by_->set_waiting(*this, true);
    }
    // A change that everybody was told comes before this message. Views follow in their time.
    if (told_by_ != nullptr && told_by_->must_read(*this))
        if (const frame news = told_by_->take_news(*this)) unsent_->own += *news;
    home_.attend(*this);
    return unsent_->own;
}

void websocket::add(opcode what, std::string_view payload) {
    if (!is_open()) return;
    std::string& into = outgoing();
    if (is_open()) append_frame(into, what, payload);  // it may just have been found too far behind
}

void websocket::send(std::string_view text) {
    if (!is_open()) return;
    if (unsent_ != nullptr && unsent_->bytes() > unsent_bytes_max) {
        if (!std::exchange(told_behind_, true)) with_->on_behind();
        return;
    }
    add(opcode::text, text);
}

void websocket::send_binary(std::string_view bytes) { add(opcode::binary, bytes); }

// Of the client's own frames, those that went out whole.
std::size_t websocket::whole_frames_gone() const {
    std::size_t whole = 0;
    while (!unsent_->begun && whole < unsent_->gone) {
        const std::size_t next = first_frame_bytes(std::string_view(unsent_->own).substr(whole));
        if (whole + next > unsent_->gone) break;
        whole += next;
    }
    return whole;
}

void websocket::drop_unsent() {
    // OpenSSL has taken a part already, and wants to be given the same again.
    if (unsent_ == nullptr || !wire_.is_plain()) return;
    std::string& own = unsent_->own;
    if (unsent_->begun || unsent_->gone == 0) {
        if (unsent_->gone == 0) unsent_->begun.reset();
        return own.clear();
    }
    const std::size_t whole = whole_frames_gone();
    if (whole == unsent_->gone)
        own.resize(whole);
    else
        own.resize(whole + first_frame_bytes(std::string_view(own).substr(whole)));
}

void websocket::give(frame text, std::size_t gone) {
    unsent_ = home_.spare();
    unsent_->begun = std::move(text);
    unsent_->gone = gone;
    told_by_->set_waiting(*this, true);
}

void websocket::wait_for_room() {
    if (std::exchange(unsent_->blocked, true)) return;
    socket_figures::add(home_.figures_.behind, 1);
    if (told_by_ != nullptr) ++told_by_->behind_;
}

void websocket::write_on() {
    while (unsent_ != nullptr) {
        unsent& left = *unsent_;
        const std::string_view first = left.begun ? *left.begun : left.own;
        if (left.gone < first.size()) {
            const auto put = wire_.write(first.substr(left.gone));
            if (put < 0) return break_off();
            if (put == 0) return wait_for_room();
            left.gone += static_cast<std::size_t>(put);
            if (!left.begun && left.gone > sent_bytes_max) {
                const std::size_t whole = whole_frames_gone();
                left.own.erase(0, whole);
                left.gone -= whole;
            }
            continue;
        }
        left.gone = 0;
        if (left.begun) {
            left.begun.reset();
            continue;
        }
        left.own.clear();
        if (told_by_ != nullptr) {
            left.begun = told_by_->take_owed(*this);
            if (left.begun) continue;
            if (!left.own.empty()) continue;  // it is too far behind, and was told so
            if (told_by_ != nullptr) told_by_->set_waiting(*this, false);
        }
        home_.give_back(std::move(unsent_));
    }
    after_writing();
}

// ---- the end
// -----------------------------------------------------------------------------------------------------------------------

void websocket::close(std::uint16_t code, std::string_view reason) {
    if (is_open()) part(code, reason);
}

void websocket::send_away(std::uint16_t code, std::string_view reason) {
    hurried_ = true;
    close(code, reason);
}

void websocket::part(std::uint16_t code, std::string_view reason) {
    std::string& into = outgoing();
    if (!is_open()) return;  // it was found too far behind just now, and has parted
    append_close(into, code, reason);
    stage_ = stage::parting;
    deadline_ = std::chrono::steady_clock::now() + 2 * goodbye_time;
    if (told_by_ != nullptr) told_by_->remove(*this);
}

void websocket::after_writing() {
    if (unread_) home_.attend(*this);  // it may have been deaf until now
    if (stage_ != stage::parting || (!peer_has_left_ && !hurried_)) return;
    stage_ = stage::leaving;
    wire_.end_sending();
    // Who broke the rules may be talking still. Closing with unread bytes would reset the connection, and our last
    // words might be lost: so the peer has a moment to read them.
    if (!broke_rules_) break_off();
}

void websocket::break_off() {
    stage_ = stage::over;
    home_.attend(*this);
}

void websocket::look(moment now) {
    if (stage_ == stage::over) return;
    idle_frames_ = 0;
    if (now >= deadline_ || (unsent_ != nullptr && stalled(now))) return break_off();
    // The kernel says that there is room when the peer acknowledges something; where it was short of memory there may
    // be nothing to acknowledge.
    if (unsent_ != nullptr && unsent_->blocked) write_on();
    if (!is_open()) return;
    const auto silence = seconds(home_.home_.limits().socket_silence_s);
    if (now - heard_ >= silence) return break_off();
    if (now - heard_ >= silence / 2 && !pinged_ && unsent_ == nullptr) {
        pinged_ = true;
        add(opcode::ping, {});
    }
    if (is_open()) with_->on_look(now);
}

bool websocket::stalled(moment now) {
    const auto acknowledged = bytes_acknowledged(wire_.descriptor());
    const bool first_look = unsent_->still_since == moment{};
    if (first_look || acknowledged != unsent_->acknowledged) {
        if (!first_look) heard_ = now;  // who takes bytes is alive, though it may have nothing to say
        unsent_->acknowledged = acknowledged;
        unsent_->still_since = now;
        return false;
    }
    return now - unsent_->still_since >= seconds(home_.home_.limits().write_stall_s);
}

}  // namespace sawt::net
