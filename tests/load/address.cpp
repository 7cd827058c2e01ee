#include "tests/load/address.hpp"

#include <fstream>
#include <sstream>
#include <stdexcept>

#include <arpa/inet.h>
#include <nlohmann/json.hpp>

namespace sawt::load {

namespace {

using nlohmann::json;

// What people have at hand: the line alone, or all that the program printed.
json ready_line(const std::string& path) {
    std::ifstream file(path);
    for (std::string line; std::getline(file, line);) {
        if (line.starts_with("ready ")) line.erase(0, 6);
        json found = json::parse(line, nullptr, false);
        if (found.is_object() && found.contains("listen")) return found;
    }
    throw std::runtime_error(
        path + " has no ready line: start `sawt serve --print-keys` with its output in that file, and wait");
}

void take_keys(options& asked, const json& ready) {
    if (asked.admin_key.empty()) asked.admin_key = ready.at("admin_key").get<std::string>();
    for (const json& workshop : ready.at("workshops")) {
        if (!asked.code.empty() && workshop.at("code") != asked.code) continue;
        asked.code = workshop.at("code").get<std::string>();
        if (asked.key.empty()) asked.key = workshop.at("keys").at("facilitator").get<std::string>();
        return;
    }
}

sockaddr_in loopback_address(std::string place) {
    if (place.starts_with("http://")) place.erase(0, 7);
    if (place.ends_with('/')) place.pop_back();
    const std::size_t colon = place.rfind(':');
    std::string host = place.substr(0, colon);
    // A server that listens everywhere also listens here.
    if (host == "0.0.0.0" || host == "localhost") host = "127.0.0.1";
    const int port = colon == std::string::npos ? 0 : std::atoi(place.c_str() + colon + 1);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    if (::inet_pton(AF_INET, host.c_str(), &address.sin_addr) != 1 || ntohl(address.sin_addr.s_addr) >> 24 != 127 ||
        port < 1 || port > 65535)
        throw std::runtime_error(
            "\"" + place + "\" is not 127.x.x.x:PORT; phones are only sent to a server on this machine, without TLS");
    address.sin_port = htons(static_cast<std::uint16_t>(port));
    return address;
}

}  // namespace

void find_server(options& asked) {
    std::string place = asked.url;
    if (!asked.ready.empty()) {
        const json ready = ready_line(asked.ready);
        take_keys(asked, ready);
        if (place.empty()) place = ready.at("listen").get<std::string>();
    }
    if (place.empty()) throw std::runtime_error("name a server: --ready FILE, or --url http://127.0.0.1:PORT");
    std::istringstream list(place);
    for (std::string one; std::getline(list, one, ',');) asked.nodes.push_back(loopback_address(one));
    asked.server = asked.nodes.front();
}

}  // namespace sawt::load
