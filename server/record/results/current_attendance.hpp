// How many people can still vote. Pure.
#pragma once

#include <sawt/participation.hpp>

namespace sawt {

// Like `attendance_of`, but without the head count and without those whose voting card no longer works. It includes
// annulled rounds and the devices that joined after the last vote.
workshop_attendance current_attendance(const workshop& state);

}  // namespace sawt
