#include "server/net/network.hpp"
#include "tests/catch.hpp"

using namespace sawt::net;

namespace {

constexpr std::uint32_t ip(unsigned a, unsigned b, unsigned c, unsigned d) { return a << 24 | b << 16 | c << 8 | d; }

adapter of(std::string name, std::uint32_t address) {
    adapter one;
    one.name = std::move(name);
    one.address = address;
    return one;
}

const adapter hotspot = of("wlp2s0", ip(10, 42, 0, 1));
const adapter shared_cable = of("enp3s0", ip(10, 42, 1, 1));
const adapter wifi = of("wlan0", ip(192, 168, 1, 7));
const adapter office = of("eth0", ip(10, 1, 2, 3));

std::string best_of(std::vector<adapter> all) { return by_reach(all).front().address; }

}  // namespace

TEST_CASE("phones are sent to the hall's network, whatever was there before it") {
    CHECK(best_of({office, wifi}) == "192.168.1.7");
    CHECK(best_of({office, wifi, shared_cable}) == "10.42.1.1");
    CHECK(best_of({office, shared_cable, wifi, hotspot}) == "10.42.0.1");
    CHECK(best_of({office}) == "10.1.2.3");
    CHECK(best_of({of("eth0", ip(193, 188, 64, 5)), of("eth1", ip(172, 16, 0, 9))}) == "172.16.0.9");
    CHECK(best_of({of("br0", ip(192, 168, 8, 2)), of("docker0", ip(172, 17, 0, 1))}) == "192.168.8.2");
}

TEST_CASE("no phone comes through a container, a virtual machine or a tunnel") {
    const std::string name = GENERATE(as<std::string>(), "docker0", "br-5f2a90c1d3e4", "podman1", "cni-podman0",
        "veth12ab", "virbr0", "vboxnet0", "vmnet8", "tun0", "tap0", "wg0", "ppp0", "tailscale0");
    CAPTURE(name);
    const adapter hidden = of(name, ip(192, 168, 56, 1));
    CHECK(best_of({hidden, office}) == "10.1.2.3");
    CHECK(best_of({hidden, wifi}) == "192.168.1.7");
    CHECK(best_of({hidden}) == "127.0.0.1");
    CHECK(by_reach({hidden}).back().by == way::hidden);  // and yet the desk may choose it
}

TEST_CASE("what the system knows of an adapter counts, not its name alone") {
    adapter renamed = of("hall", ip(192, 168, 1, 7));
    CHECK(best_of({renamed, office}) == "10.1.2.3");
    renamed.wireless = true;
    CHECK(best_of({renamed, office}) == "192.168.1.7");
    renamed.tunnel = true;
    CHECK(best_of({renamed, office}) == "10.1.2.3");

    adapter phone = of("enp0s20f0u1", ip(192, 168, 42, 129));
    phone.modem = true;  // it keeps the others content, and none of them is behind it
    CHECK(best_of({phone, office}) == "10.1.2.3");

    adapter empty_bridge = of("br0", ip(192, 168, 8, 1));
    empty_bridge.connected = false;
    CHECK(best_of({empty_bridge, office}) == "10.1.2.3");
    CHECK(best_of({of("wlan0", ip(169, 254, 7, 7)), office}) == "10.1.2.3");
}

TEST_CASE("on Windows the product tells, whatever the adapter is called") {
    const auto way_by = [](std::string product, std::uint32_t address, bool software_only, bool wireless = false) {
        adapter one = of("إيثرنت 2", address);
        one.product = std::move(product);
        one.software_only = software_only;
        one.wireless = wireless;
        one.wired = !wireless;
        const auto all = by_reach({one});
        return (all.front().by == way::nowhere ? all.back() : all.front()).by;
    };
    const std::uint32_t lan = ip(192, 168, 1, 7), shared = ip(192, 168, 137, 1);
    CHECK(way_by("Realtek PCIe GbE Family Controller", lan, false) == way::cable);
    CHECK(way_by("Realtek PCIe GbE Family Controller", shared, false) == way::own_cable);
    CHECK(way_by("Microsoft Wi-Fi Direct Virtual Adapter #2", shared, true, true) == way::own_wifi);
    CHECK(way_by("Remote NDIS based Internet Sharing Device", lan, false) == way::modem);
    CHECK(way_by("An unknown driver", lan, true) == way::hidden);
    for (const char* product : {"VirtualBox Host-Only Ethernet Adapter", "VMware Virtual Ethernet Adapter for VMnet8",
             "Hyper-V Virtual Ethernet Adapter", "TAP-Windows Adapter V9"})
        CHECK(way_by(product, lan, false) == way::hidden);
}

TEST_CASE("a hotspot that begins after the server is noticed, and its end too") {
    std::vector<adapter> machine;
    network seen([&] { return machine; });
    CHECK(seen.now() == std::vector<reachable>{{"127.0.0.1", "lo", way::nowhere}});
    CHECK_FALSE(seen.look());
    machine = {office};
    CHECK(seen.look());
    CHECK(seen.now().front() == reachable{"10.1.2.3", "eth0", way::cable});
    machine = {office, hotspot};
    CHECK(seen.look());
    CHECK(seen.now().front() == reachable{"10.42.0.1", "wlp2s0", way::own_wifi});
    CHECK_FALSE(seen.look());
    machine.clear();
    CHECK(seen.look());
    CHECK(seen.now().front().by == way::nowhere);
}
