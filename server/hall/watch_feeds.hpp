// The watchers of one room, and what they were last sent. Watchers are not members of the room, so nothing counts them
// and nothing that they send reaches it. All whose links are fixed to the same vote, or to none, share one feed. Only
// on the room's home core.
#pragma once

#include "server/core/watch_frames.hpp"
#include "server/room/room.hpp"

namespace sawt::hall {

class watch_feeds {
public:
    // Per node. A link on a busy website must not take the connections that participants need.
    static constexpr std::size_t watchers_max = 2000;

    // With a subject, only the newest frame of that subject waits at a slow client.
    using sender = std::function<void(std::uint32_t feed, const std::string& subject, const std::string& text)>;

    struct subscription {
        std::uint32_t feed = 0;  // from 1
        std::string welcome;
    };

    watch_feeds(const room::room& of, sender send) : room_(of), send_(std::move(send)) {}

    // Nothing if there are too many watchers.
    std::optional<subscription> join(room::member_id who, const std::string& fixed, std::int64_t now_ms);
    void leave(room::member_id who);
    bool empty() const { return watchers_.empty(); }
    void tick(std::int64_t now_ms);

private:
    struct feed {
        std::uint32_t number = 0;
        std::size_t watchers = 0;
        std::pair<entry_number, entry_number> version{};  // the last command, and the last change of a question
        std::string scene{};
        core::watch_updates updates{};
        std::int64_t refreshed_ms = 0;
        std::int64_t beat_ms = 0;
    };

    void refresh(const std::string& fixed, feed& one, std::int64_t now_ms);

    const room::room& room_;
    sender send_;
    std::map<std::string, feed> feeds_;                // by the vote that they are fixed to
    std::map<room::member_id, std::string> watchers_;  // likewise
};

}  // namespace sawt::hall
