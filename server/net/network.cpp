#include "server/net/network.hpp"

#include <boost/asio/ip/address_v4.hpp>

#include <algorithm>
#include <array>
#include <span>

namespace sawt::net {

namespace {

constexpr std::array<std::string_view, 8> way_names{
    "own-wifi", "own-cable", "wifi", "cable", "other", "modem", "nowhere", "hidden"};

// How adapters are named, by their beginnings. What is in none of the lists is `other`.
constexpr std::array<std::string_view, 7> of_wifi{"wl", "wifi", "ath", "ap", "uap", "mlan", "ra"};
constexpr std::array<std::string_view, 4> of_cable{"en", "eth", "em", "lan"};
constexpr std::array<std::string_view, 4> of_modems{"usb", "ww", "rmnet", "bnep"};
constexpr std::array<std::string_view, 37> of_nobody{"docker", "podman", "br-", "veth", "cni", "flannel", "cali",
    "cilium", "kube", "nerdctl", "lxc", "lxd", "incus", "virbr", "vnet", "vbox", "vmnet", "vmware", "waydroid", "anbox",
    "tun", "tap", "wg", "ppp", "utun", "ipsec", "vti", "gre", "sit", "tailscale", "zt", "nordlynx", "proton", "mullvad",
    "ham", "dummy", "ifb"};

// Parts of the product names that Windows reports. Some virtual adapters claim to be hardware.
constexpr auto virtual_products = std::to_array<std::string_view>({"Virtual Ethernet", "Host-Only", "Virtual Adapter",
    "Virtual Miniport", "Loopback", "VPN", "TAP-", "Wintun", "WireGuard", "Tailscale", "ZeroTier", "Hamachi"});
constexpr auto modem_products = std::to_array<std::string_view>({"Remote NDIS", "Apple Mobile Device", "Bluetooth"});

bool contains_any(std::string_view text, std::span<const std::string_view> parts) {
    return std::ranges::any_of(parts, [&](std::string_view part) { return text.find(part) != std::string_view::npos; });
}

bool begins_with(std::string_view name, std::span<const std::string_view> beginnings) {
    return std::any_of(
        beginnings.begin(), beginnings.end(), [&](std::string_view one) { return name.starts_with(one); });
}

constexpr std::uint32_t ipv4(std::uint32_t a, std::uint32_t b, std::uint32_t c, std::uint32_t d) {
    return a << 24 | b << 16 | c << 8 | d;
}

bool is_private(std::uint32_t address) {
    return address >> 24 == 10 || address >> 20 == ipv4(172, 16, 0, 0) >> 20 ||
        address >> 16 == ipv4(192, 168, 0, 0) >> 16;
}

way way_to(const adapter& one) {
    const bool nobody_gave_it = one.address >> 16 == ipv4(169, 254, 0, 0) >> 16;
    if (one.tunnel || !one.connected || nobody_gave_it || begins_with(one.name, of_nobody)) return way::hidden;
    // Whoever gives out a network's addresses has the first of them.
    if (one.wireless || begins_with(one.name, of_wifi)) return (one.address & 0xff) == 1 ? way::own_wifi : way::wifi;
    if (one.modem || begins_with(one.name, of_modems) || contains_any(one.product, modem_products)) return way::modem;
    // After Wi-Fi, because the hotspot of Windows is a virtual adapter too.
    if (one.software_only || contains_any(one.product, virtual_products)) return way::hidden;
    // A cable may have that address for many reasons; these ranges are those of a connection that is shared.
    const bool shared =
        (one.address & ipv4(255, 255, 0, 255)) == ipv4(10, 42, 0, 1) || one.address == ipv4(192, 168, 137, 1);
    if (one.wired || begins_with(one.name, of_cable)) return shared ? way::own_cable : way::cable;
    return way::other;
}

}  // namespace

std::string_view to_text(way by) { return way_names[static_cast<std::size_t>(by)]; }

std::vector<reachable> by_reach(const std::vector<adapter>& all) {
    struct ranked {
        reachable place;
        bool is_public;
    };
    std::vector<ranked> list{{{"127.0.0.1", "lo", way::nowhere}, false}};
    for (const adapter& one : all)
        list.push_back(
            {{boost::asio::ip::address_v4(one.address).to_string(), one.name, way_to(one)}, !is_private(one.address)});
    // Equals stay in the system's order, so that the address does not change without a reason.
    std::stable_sort(list.begin(), list.end(), [](const ranked& a, const ranked& b) {
        return std::pair(a.place.by, a.is_public) < std::pair(b.place.by, b.is_public);
    });
    std::vector<reachable> places;
    for (ranked& one : list) places.push_back(std::move(one.place));
    return places;
}

bool network::look() {
    auto fresh = by_reach(system_());
    if (fresh == now_) return false;
    now_ = std::move(fresh);
    return true;
}

}  // namespace sawt::net
