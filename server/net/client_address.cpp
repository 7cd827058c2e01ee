#include "server/net/client_address.hpp"

#include "server/net/http_head.hpp"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>

namespace sawt::net {

namespace {

constexpr std::array<unsigned char, 12> ipv4_begins{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff};

bool is_ipv4(const client_address& of) { return std::equal(ipv4_begins.begin(), ipv4_begins.end(), of.begin()); }

client_address from_ipv4(const void* four) {
    client_address made{};
    std::copy(ipv4_begins.begin(), ipv4_begins.end(), made.begin());
    std::copy_n(static_cast<const unsigned char*>(four), 4, made.begin() + 12);
    return made;
}

}  // namespace

client_address address_of(const sockaddr& peer) {
    client_address made{};
    if (peer.sa_family == AF_INET) return from_ipv4(&reinterpret_cast<const sockaddr_in&>(peer).sin_addr);
    if (peer.sa_family == AF_INET6)
        std::copy_n(reinterpret_cast<const sockaddr_in6&>(peer).sin6_addr.s6_addr, made.size(), made.begin());
    return made;
}

client_address read_address(std::string_view text) {
    const std::string ended(text);
    client_address made{};
    in_addr four{};
    if (::inet_pton(AF_INET, ended.c_str(), &four) == 1) return from_ipv4(&four);
    ::inet_pton(AF_INET6, ended.c_str(), made.data());
    return made;
}

std::string to_text(const client_address& of) {
    std::array<char, INET6_ADDRSTRLEN> text{};
    if (is_ipv4(of)) return ::inet_ntop(AF_INET, of.data() + 12, text.data(), text.size());
    return ::inet_ntop(AF_INET6, of.data(), text.data(), text.size());
}

bool is_private(const client_address& of) {
    if (!is_ipv4(of))
        return (of[0] & 0xfe) == 0xfc || (of[0] == 0xfe && (of[1] & 0xc0) == 0x80) ||
            of == client_address{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1};
    const unsigned char a = of[12], b = of[13];
    return a == 127 || a == 10 || (a == 172 && b >> 4 == 1) || (a == 192 && b == 168);
}

client_address network_of(client_address one) {
    if (!is_ipv4(one)) std::fill(one.begin() + 6, one.end(), static_cast<unsigned char>(0));
    return one;
}

client_address behind_proxy(const client_address& proxy, std::string_view forwarded_for) {
    if (forwarded_for.empty() || !is_private(proxy)) return proxy;
    const client_address named = read_address(trimmed(forwarded_for.substr(forwarded_for.rfind(',') + 1)));
    return named == client_address{} ? proxy : named;
}

void guests::enter(const client_address& from) {
    const std::lock_guard guard(lock_);
    ++by_address_[from];
}

void guests::leave(const client_address& from) {
    const std::lock_guard guard(lock_);
    const auto found = by_address_.find(from);
    if (found != by_address_.end() && --found->second == 0) by_address_.erase(found);
}

guests::share guests::largest() const {
    const std::lock_guard guard(lock_);
    share most;
    for (const auto& [from, connections] : by_address_)
        if (connections > most.connections) most = {from, connections};
    return most;
}

}  // namespace sawt::net
