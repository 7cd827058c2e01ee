#include "server/platform/resolver.hpp"

#include "server/platform/windows/system.hpp"

#include <ws2tcpip.h>

#include <algorithm>
#include <array>

namespace sawt::platform {

std::vector<std::string> resolve_host(const std::string& name) {
    static WSADATA winsock{};
    static const bool started = ::WSAStartup(MAKEWORD(2, 2), &winsock) == 0;
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* first = nullptr;
    if (!started || ::getaddrinfo(name.c_str(), nullptr, &hints, &first) != 0) return {};
    const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> owner(first, &::freeaddrinfo);
    std::vector<std::string> addresses;
    for (const addrinfo* one = first; one != nullptr; one = one->ai_next) {
        std::array<char, NI_MAXHOST> text{};
        const auto size = static_cast<socklen_t>(one->ai_addrlen);
        if (::getnameinfo(one->ai_addr, size, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST) == 0 &&
            std::ranges::find(addresses, text.data()) == addresses.end())
            addresses.emplace_back(text.data());
    }
    return addresses;
}

}  // namespace sawt::platform
