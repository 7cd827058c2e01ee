// The newest notice of each topic, for the sockets that follow that topic. A notice stays after it was sent, so that a
// new follower gets it at once. Pure; one owner.
#pragma once

#include "server/net/bulletin.hpp"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sawt::net {

// The hash of a topic's name. Clients choose what they follow, so a name that has no notice must take no memory.
enum class topic_id : std::size_t { none = 0 };

inline topic_id topic_named(std::string_view name) {
    return name.empty() ? topic_id::none : topic_id{std::hash<std::string_view>{}(name)};
}

class topic_notices {
public:
    struct notice {
        topic_id topic;
        bulletin::mark version;  // from 1, and counted over all topics
        std::string subject;
        frame text;
    };

    void put(topic_id topic, std::string_view subject, frame text) {
        std::erase_if(notices_, [&](const notice& one) { return one.topic == topic; });
        notices_.push_back({topic, ++newest_, std::string(subject), std::move(text)});
    }

    void remove(std::string_view subject) {
        std::erase_if(notices_, [&](const notice& one) { return one.subject == subject; });
    }

    bulletin::mark newest() const { return newest_; }

    // Null unless the topic has a notice that is newer than `seen`. Valid until the next change.
    const notice* after(topic_id topic, bulletin::mark seen) const {
        const auto found = std::ranges::find(notices_, topic, &notice::topic);
        return found == notices_.end() || found->version <= seen ? nullptr : &*found;
    }

private:
    std::vector<notice> notices_;
    bulletin::mark newest_ = 0;
};

}  // namespace sawt::net
