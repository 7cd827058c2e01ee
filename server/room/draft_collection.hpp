// Which clients hold an unsent ballot that should count, and the wait for those ballots before a vote closes. Nothing
// of it is logged or told to another client. One thread at a time.
#pragma once

#include "server/room/member.hpp"

#include <sawt/workshop.hpp>

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace sawt::room {

class draft_collection {
public:
    static constexpr int wait_ms = 3800;  // with the tick that follows, at most four seconds

    explicit draft_collection(const workshop& state) : state_(state) {}

    // Replaces what this client reported before. Items that are not open are ignored.
    void report(member_id who, const std::vector<std::string>& items);

    // Whether closing the vote must still wait. The first call that returns true starts the collection.
    bool delays_close(const std::string& item, std::int64_t now_ms);

    // Gives `send` the message `collect` for each holder who has not had it. One for whom `send` returns false is tried
    // again next time. Then ends the collections whose time is up, so call it after delays_close.
    void ask_holders(std::int64_t now_ms, const std::function<bool(member_id, const std::string&)>& send);

    void end(const std::string& item) { deadlines_.erase(item); }
    bool idle() const { return deadlines_.empty(); }

    // Nodes that share a log exchange the items' ids in their presence texts, which are JSON objects or "".
    std::string added_to(std::string presence) const;
    void take_other_nodes(const std::vector<std::string>& presence);

private:
    const vote_round* open_round(const std::string& item) const;

    const workshop& state_;
    std::map<std::string, std::map<member_id, bool>> holders_;  // by item; true once asked. No inner map is empty
    std::map<std::string, std::int64_t> deadlines_;             // of the collections that this node started
    std::set<std::string> held_elsewhere_;
    std::set<std::string> collected_elsewhere_;
};

}  // namespace sawt::room
