// Connects a room's watch feeds to the sockets of its watchers.
#include "server/hall/room_host.hpp"

namespace sawt::hall {

void room_host::add_watcher(room::member_id who, const core::hello& says, std::int64_t now) {
    auto joined = watchers_.join(who, says.watches.value_or(""), now);
    if (!joined) return dismiss(who, "full", says.lang.value_or(language{}));
    sayings_[who.core].push_back({.what = saying::kind::welcome,
        .feed = joined->feed,
        .number = who.number,
        .text = std::move(joined->welcome),
        .shared = nullptr});
}

void room_host::tell_watchers(std::uint32_t feed, const std::string& subject, const std::string& text) {
    const net::frame shared = net::framed(text);
    for (auto& core : sayings_)
        core.push_back({.what = saying::kind::broadcast, .feed = feed, .text = subject, .shared = shared});
}

}  // namespace sawt::hall
