// Blocking waits on a socket that a library owns.
#pragma once

#include <chrono>

namespace sawt::platform {

enum class ready_for { reading, writing, either };

// False if the deadline passes first, or the wait fails.
bool wait_for_socket(int socket, ready_for what, std::chrono::steady_clock::time_point until);

}  // namespace sawt::platform
