#include "server/hall/connection_check.hpp"

#include <algorithm>

namespace sawt::hall {

namespace {

// "192.168.1.7" of "http://192.168.1.7:8080", or "::1" of "[::1]". Browsers leave a default port out of the Host
// header.
std::string_view bare_host(std::string_view text) {
    if (const auto scheme = text.find("://"); scheme != std::string_view::npos) text.remove_prefix(scheme + 3);
    return text.starts_with('[') ? text.substr(1, text.find(']') - 1) : text.substr(0, text.find(':'));
}

}  // namespace

void connection_check::reset(const std::vector<entrance>& entrances) {
    const std::lock_guard guard(lock_);
    addresses_.clear();
    own_ = {net::read_address("127.0.0.1"), net::read_address("::1")};
    for (const entrance& one : entrances) {
        own_.push_back(net::read_address(bare_host(one.url)));
        if (one.by != net::way::nowhere && one.by != net::way::hidden) addresses_.push_back({one, false});
    }
}

bool connection_check::note_visit(std::string_view host, const net::client_address& client) {
    const std::lock_guard guard(lock_);
    if (std::ranges::find(own_, client) != own_.end()) return false;
    for (address& one : addresses_)
        if (bare_host(one.place.url) == bare_host(host)) one.is_reached = true;
    return true;
}

std::vector<connection_check::address> connection_check::addresses() const {
    const std::lock_guard guard(lock_);
    return addresses_;
}

}  // namespace sawt::hall
