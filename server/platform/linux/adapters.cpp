#include "server/platform/adapters.hpp"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <memory>

namespace sawt::net {

namespace {

// A phone that shares its mobile data is named as a cable is; what drives it tells.
bool is_modem(const std::filesystem::path& device) {
    constexpr std::array<std::string_view, 5> drivers{"rndis_host", "ipheth", "cdc_mbim", "qmi_wwan", "huawei_cdc_ncm"};
    std::error_code none;
    const std::string driver = std::filesystem::read_symlink(device / "driver", none).filename();
    return std::find(drivers.begin(), drivers.end(), driver) != drivers.end();
}

}  // namespace

std::vector<adapter> system_adapters() {
    ifaddrs* list = nullptr;
    if (getifaddrs(&list) != 0) return {};
    const std::unique_ptr<ifaddrs, decltype(&freeifaddrs)> owner(list, &freeifaddrs);
    std::vector<adapter> all;
    for (const ifaddrs* one = list; one != nullptr; one = one->ifa_next) {
        if (one->ifa_addr == nullptr || one->ifa_addr->sa_family != AF_INET || (one->ifa_flags & IFF_UP) == 0 ||
            (one->ifa_flags & IFF_LOOPBACK) != 0)
            continue;
        const auto facts = std::filesystem::path("/sys/class/net") / one->ifa_name;
        std::error_code none;
        all.push_back({one->ifa_name, ntohl(reinterpret_cast<const sockaddr_in*>(one->ifa_addr)->sin_addr.s_addr),
            (one->ifa_flags & IFF_RUNNING) != 0, (one->ifa_flags & IFF_POINTOPOINT) != 0,
            std::filesystem::exists(facts / "phy80211", none), is_modem(facts / "device")});
    }
    return all;
}

}  // namespace sawt::net
