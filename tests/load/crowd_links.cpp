// How phones come, go and come back. Their habits are those of the page (web/shared/socket.js): growing random pauses,
// and the server's own wish where it said one.
#include "tests/load/crowd.hpp"

#include <sodium.h>

#include <algorithm>
#include <cerrno>
#include <cmath>

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

namespace sawt::load {

namespace {

using state = phone::state;

constexpr double first_pause_ms = 250;
constexpr double longest_pause_ms = 8000;
constexpr std::int64_t steady_us = 5'000'000;  // a connection that held so long starts the pauses anew

void set(int socket, int level, int name, int value) { ::setsockopt(socket, level, name, &value, sizeof value); }

// Every phone of a hall has an address of its own, if not behind one router: 127.0.0.2 and on.
in_addr address_of(std::uint32_t phone) { return {htonl((127u << 24) + 2 + phone)}; }

}  // namespace

void crowd::connect(number who) {
    phone& one = phones_[who];
    one.socket = ::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (one.socket < 0) return lose(who);
    set(one.socket, IPPROTO_TCP, TCP_NODELAY, 1);
    if (stalls(who)) set(one.socket, SOL_SOCKET, SO_RCVBUF, 4096);
    if (!asked_.one_address && step_ != step::cut) {
        set(one.socket, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, 1);
        const sockaddr_in own{
            .sin_family = AF_INET, .sin_port = 0, .sin_addr = address_of(mine_.first + who), .sin_zero = {}};
        ::bind(one.socket, reinterpret_cast<const sockaddr*>(&own), sizeof own);
    }
    one.is = state::connecting;
    one.heard_us = now_us_;
    ++connecting_;
    const sockaddr_in& node = asked_.nodes[(mine_.first + who) % asked_.nodes.size()];
    const int failed = ::connect(one.socket, reinterpret_cast<const sockaddr*>(&node), sizeof node);
    if (failed != 0 && errno != EINPROGRESS) return lose(who);
    epoll_event wants{.events = EPOLLIN | EPOLLOUT | EPOLLRDHUP | EPOLLET, .data = {.u32 = who}};
    ::epoll_ctl(epoll_, EPOLL_CTL_ADD, one.socket, &wants);
}

void crowd::connect_more() {
    const double arrived = static_cast<double>(now_us_ - began_us_) / 1e6 * asked_.joins_per_s / asked_.threads;
    const std::size_t due =
        asked_.joins_per_s > 0 ? std::min(phones_.size(), static_cast<std::size_t>(arrived)) : phones_.size();
    while (next_to_connect_ < due && connecting_ < static_cast<number>(asked_.at_once)) connect(next_to_connect_++);
}

void crowd::ask_upgrade(number who) {
    phone& one = phones_[who];
    const bool publisher = mine_.publishes && who == mine_.phones;
    if (request_.empty() || publisher) {
        request_ = "GET " + speaks_.path(publisher) +
            " HTTP/1.1\r\nHost: 127.0.0.1:" + std::to_string(ntohs(asked_.server.sin_port)) + "\r\n";
        request_.append(upgrade_lines).append(speaks_.headers(publisher)).append("\r\n");
    }
    one.is = state::upgrading;
    if (::send(one.socket, request_.data(), request_.size(), MSG_NOSIGNAL) != static_cast<ssize_t>(request_.size()))
        lose(who);
    if (publisher) request_.clear();
}

void crowd::take_upgrade(number who, std::string_view& bytes) {
    const std::size_t end = bytes.find("\r\n\r\n");
    if (end == std::string_view::npos) return;
    const std::string_view head = bytes.substr(0, end);
    if (!is_upgraded(head)) {
        ++byes[std::string(head.substr(0, head.find('\r')))];
        bytes = {};
        return lose(who);
    }
    const auto first = frame_at(bytes.substr(end + 4));
    if (speaks_.is_encrypted() && !first) return;
    if (speaks_.is_encrypted()) take_key(who, first->payload);
    bytes.remove_prefix(end + 4);
    phones_[who].is = state::upgraded;
    --connecting_;
    ++upgraded_;
    if (step_ == step::connect) connected_us = now_us_;
    if (step_ != step::connect || asked_.joins_per_s > 0) greet(who);
}

// The message is a bye instead, if the server turns the phone away.
void crowd::take_key(number who, std::string_view message) {
    constexpr std::string_view start = R"({"type":"key","public":")";
    channels_[who].reset();
    if (!message.starts_with(start)) return;
    message.remove_prefix(start.size());
    std::array<char, sizeof(auth::box_key)> key{};
    const char* end = nullptr;
    sodium_base642bin(reinterpret_cast<unsigned char*>(key.data()), key.size(), message.data(), message.size(), nullptr,
        nullptr, &end, sodium_base64_VARIANT_ORIGINAL);
    std::string_view bytes(key.data(), key.size());
    channels_[who] = auth::channel::accept(keys_.secret_key, bytes);
}

void crowd::greet(number who) {
    phone& one = phones_[who];
    out_.clear();
    const speaker self{
        .publishes = mine_.publishes && who == mine_.phones, .phone = mine_.first + who, .token = tokens_[who]};
    for (const std::string& message : speaks_.greeting(self)) say(who, message);
    one.is = state::greeted;
    one.window_ms = static_cast<std::uint32_t>(now_us_ / 1000);
    one.in_window = 1;
    ++greeting_;
    if (!out_.empty()) flush(who);
    if (!speaks_.is_welcomed() && one.is == state::greeted) arrive(who, 0);
}

void crowd::greet_more() {
    for (; next_to_greet_ < phones_.size() && greeting_ < static_cast<number>(asked_.at_once); ++next_to_greet_)
        if (phones_[next_to_greet_].is == state::upgraded) greet(next_to_greet_);
}

// The server knows the phone, whose view is as new as `stamp`.
void crowd::arrive(number who, std::int64_t stamp) {
    phone& one = phones_[who];
    if (one.is != state::greeted) return;
    one.is = state::there;
    --greeting_;
    ++there_;
    if (step_ == step::greet || step_ == step::connect) welcomed_us = now_us_;
    if (one.lost_us != 0) back_us.add(now_us_ - one.lost_us);
    one.lost_us = now_us_;  // from here on: since when it is there
    one.reads = who < mine_.phones;
    // Where the server says nothing of it, a phone has missed what was published before now, and waits for none of it.
    if (one.reads) one.has = tallies.enter(stamp != 0 ? stamp : now_us_, now_us_);
    if (one.waiting > 0) cast_again(who);
    if (one.votes_on) vote_on(who);
}

// However it came about. It comes back by itself, but not while all are leaving.
void crowd::lose(number who, int retry_ms) {
    phone& one = phones_[who];
    if (one.is == state::there) {
        --there_;
        if (one.reads) tallies.leave(one.has, now_us_);
        if (now_us_ - one.lost_us >= steady_us) one.failures = 0;
    }
    if (one.is == state::greeted) --greeting_;
    if (one.is == state::connecting || one.is == state::upgrading) --connecting_;
    if (one.is >= state::upgraded) --upgraded_;
    if (one.is == state::there || one.lost_us == 0) one.lost_us = now_us_;
    one.is = state::away;
    if (one.socket >= 0) ::close(one.socket);
    one.socket = -1;
    unfinished_.erase(who);
    if (step_ == step::leave) return;

    const double part = std::uniform_real_distribution(0.0, 1.0)(random_);
    const double longest_ms = std::min(longest_pause_ms, first_pause_ms * std::exp2(one.failures));
    if (one.failures < 16) ++one.failures;
    const double pause_ms = retry_ms < 0 ? part * longest_ms : retry_ms * (1 + part / 2);
    returning_.push({now_us_ + static_cast<std::int64_t>(pause_ms * 1000), who});
}

void crowd::come_back() {
    while (
        !returning_.empty() && returning_.top().at_us <= now_us_ && connecting_ < static_cast<number>(asked_.at_once)) {
        const number who = returning_.top().who;
        returning_.pop();
        connect(who);
    }
}

// As a page does that is closed.
void crowd::leave(number who) {
    out_.clear();
    add_frame(opcode::close, std::string_view("\x03\xe9", 2));  // 1001, going away
    ::send(phones_[who].socket, out_.data(), out_.size(), MSG_NOSIGNAL);
    lose(who);
}

// The hall's network fails in the moment in which all vote. The reset is what a router sends when it is on again.
void crowd::cut() {
    ballots.begin_cut();
    for (number who = 0; who < mine_.phones; ++who)
        if (phones_[who].is == state::there && !speaks_.has_publisher() && may_send(phones_[who])) cast(who);
    now_us_ = now_us();
    for (number who = 0; who < phones_.size(); ++who) {
        if (phones_[who].socket < 0) continue;
        const linger at_once{.l_onoff = 1, .l_linger = 0};
        ::setsockopt(phones_[who].socket, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
        phones_[who].failures = 0;
        lose(who);
    }
}

}  // namespace sawt::load
