// What holders of watch links and viewers' links are sent. Pure functions of a view for audience::watcher.
#pragma once

#include "server/core/frames.hpp"

namespace sawt::core {

// `fixed` is the vote that a watch link is fixed to, or "" if it follows the projector. A watcher gets only the item
// that is on its screen.

// The members of a welcome that change with commands, as a JSON object.
std::string watch_scene(const visible_workshop& of, const std::string& fixed);

// The messages that change with ballots.
struct watch_updates {
    std::string room;
    std::map<round_number, std::string> tallies;
};

watch_updates watch_updates_of(
    const visible_workshop& of, const std::string& fixed, const presence& here, const result_finder& results);

std::string watch_welcome(
    std::string_view scene, const watch_updates& updates, entry_number entry, std::int64_t now_ms);

// The answer of GET …/revealed: every closed vote whose result was revealed, and the plan.
std::string revealed_view(const visible_workshop& of, const result_finder& results);

}  // namespace sawt::core
