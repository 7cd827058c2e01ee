// The console window and the standard streams.
#pragma once

#include "server/platform/windows/system.hpp"

namespace sawt::platform {

// Makes the streams binary and the console UTF-8 until the process exits, and turns closing the window into SIGTERM.
void prepare_console();

bool is_console(DWORD standard_stream);

// No other process uses the console, so its window closes with this one.
bool has_own_console();

}  // namespace sawt::platform
