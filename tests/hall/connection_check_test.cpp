#include "server/hall/connection_check.hpp"

#include "tests/catch.hpp"

namespace {

using sawt::hall::connection_check;
using sawt::hall::entrance;
using sawt::net::read_address;
using sawt::net::way;

std::vector<entrance> laptop_entrances() {
    return {{"http://192.168.1.7:80", "wlan0", way::wifi}, {"http://192.168.1.70:80", "eth0", way::cable},
        {"http://127.0.0.1:80", "lo", way::nowhere}, {"http://10.8.0.2:80", "tun0", way::hidden}};
}

std::vector<bool> reached_addresses(const connection_check& check) {
    std::vector<bool> reached;
    for (const auto& one : check.addresses()) reached.push_back(one.is_reached);
    return reached;
}

}  // namespace

TEST_CASE("the connection check ignores this computer at each of its addresses") {
    connection_check check(laptop_entrances());
    for (const char* own : {"127.0.0.1", "::1", "192.168.1.7", "192.168.1.70", "10.8.0.2"})
        CHECK_FALSE(check.note_visit("192.168.1.7", read_address(own)));
    CHECK(reached_addresses(check) == std::vector{false, false});

    check.reset({{"http://[fd00::7]:8080", "", way::other}});
    CHECK_FALSE(check.note_visit("[fd00::7]:8080", read_address("fd00::7")));
    CHECK(check.note_visit("[fd00::7]:8080", read_address("fd00::8")));
    CHECK(reached_addresses(check) == std::vector{true});
}

TEST_CASE("a phone confirms only the address that it used, until the network changes") {
    connection_check check(laptop_entrances());
    CHECK(check.note_visit("192.168.1.70", read_address("192.168.1.20")));
    CHECK(reached_addresses(check) == std::vector{false, true});
    check.reset(laptop_entrances());
    CHECK(reached_addresses(check) == std::vector{false, false});
}

TEST_CASE("a computer with only a VPN has no address for phones") {
    const connection_check check({laptop_entrances().at(2), laptop_entrances().at(3)});
    CHECK(check.addresses().empty());
}
