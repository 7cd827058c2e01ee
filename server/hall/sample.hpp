// The sample workshops that are built into the program.
#pragma once

#include "server/hall/hall.hpp"

namespace sawt::hall {

// Each is null if it is quarantined. A finished copy that was deleted does not come back, because its code is in its
// log.
struct sample_workshops {
    std::shared_ptr<room_host> story;     // from ideas to a plan
    std::shared_ptr<room_host> finished;  // the same, held with simulated participants
    std::shared_ptr<room_host> tour;      // of the voting methods
};

// Creates those that the server does not have yet. Blocks for the disk.
std::variant<sample_workshops, problem> add_sample_workshops(hall& rooms);

}  // namespace sawt::hall
