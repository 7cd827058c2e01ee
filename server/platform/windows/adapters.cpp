#include "server/platform/adapters.hpp"

#include "server/platform/windows/system.hpp"

// clang-format off: iphlpapi.h declares GetIfEntry2 only after ws2tcpip.h
#include <ws2tcpip.h>
#include <iphlpapi.h>
// clang-format on

namespace sawt::net {

namespace {

// IF_TYPE_WWANPP and IF_TYPE_WWANPP2, which MinGW's headers lack.
constexpr IFTYPE mobile_gsm = 243, mobile_cdma = 244;

// A linked list within the buffer. Empty on failure.
std::vector<IP_ADAPTER_ADDRESSES> adapter_list() {
    constexpr ULONG flags = GAA_FLAG_SKIP_ANYCAST | GAA_FLAG_SKIP_MULTICAST | GAA_FLAG_SKIP_DNS_SERVER;
    ULONG bytes = 16 * 1024;
    for (int tries = 0; tries < 4; ++tries) {  // adapters may appear between two calls
        std::vector<IP_ADAPTER_ADDRESSES> buffer(bytes / sizeof(IP_ADAPTER_ADDRESSES) + 1);
        const ULONG result = ::GetAdaptersAddresses(AF_INET, flags, nullptr, buffer.data(), &bytes);
        if (result == NO_ERROR) return buffer;
        if (result != ERROR_BUFFER_OVERFLOW) break;
    }
    return {};
}

adapter described(const IP_ADAPTER_ADDRESSES& from) {
    MIB_IF_ROW2 details{};
    details.InterfaceLuid = from.Luid;
    adapter one;
    one.name = platform::to_utf8(from.FriendlyName);
    one.product = platform::to_utf8(from.Description);
    one.connected = from.OperStatus == IfOperStatusUp;
    one.tunnel = from.IfType == IF_TYPE_TUNNEL || from.IfType == IF_TYPE_PPP || from.IfType == IF_TYPE_PROP_VIRTUAL;
    one.wireless = from.IfType == IF_TYPE_IEEE80211;
    one.modem = from.IfType == mobile_gsm || from.IfType == mobile_cdma;
    one.wired = from.IfType == IF_TYPE_ETHERNET_CSMACD;
    one.software_only = ::GetIfEntry2(&details) == NO_ERROR && !details.InterfaceAndOperStatusFlags.HardwareInterface;
    return one;
}

}  // namespace

std::vector<adapter> system_adapters() {
    const auto list = adapter_list();
    std::vector<adapter> all;
    for (const auto* from = list.empty() ? nullptr : list.data(); from != nullptr; from = from->Next) {
        if (from->IfType == IF_TYPE_SOFTWARE_LOOPBACK) continue;
        for (const auto* at = from->FirstUnicastAddress; at != nullptr; at = at->Next) {
            all.push_back(described(*from));
            all.back().address = ntohl(reinterpret_cast<const sockaddr_in*>(at->Address.lpSockaddr)->sin_addr.s_addr);
        }
    }
    return all;
}

}  // namespace sawt::net
