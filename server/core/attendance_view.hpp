// The attendance as messages carry it. Pure.
#pragma once

#include "server/disclosure/visible_workshop.hpp"

#include <nlohmann/json_fwd.hpp>

namespace sawt::core {

// How many voted, and out of how many.
nlohmann::json turnout_view(const round_attendance& attendance);

// The same with the quorum, and for the staff with the advice on closing. `ballots` is the number that the message
// shows beside it, which is lower than the round's while the projector is frozen.
nlohmann::json attendance_view(const disclosure::visible_round& round, std::uint64_t ballots);

nlohmann::json room_attendance_view(const disclosure::room_attendance& room);

}  // namespace sawt::core
