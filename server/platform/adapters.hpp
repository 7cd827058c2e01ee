// The IPv4 addresses of this machine's network adapters.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace sawt::net {

// An address of an adapter, as the system tells of it.
struct adapter {
    std::string name;            // "wlan0"
    std::uint32_t address = 0;   // IPv4: 192.168.1.7 is 0xc0a80107
    bool connected = true;       // a cable without its other end is not, nor is a bridge without ports
    bool tunnel = false;         // leads to one other machine and no further
    bool wireless = false;       // as far as the system knows; names tell too
    bool modem = false;          // a phone or a stick that gives its mobile data
    bool wired = false;          // like `wireless`
    bool software_only = false;  // no device is behind it
    std::string product{};       // "VirtualBox Host-Only Ethernet Adapter", where the system has such names
};

std::vector<adapter> system_adapters();

}  // namespace sawt::net
