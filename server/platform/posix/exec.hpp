// What restart() does on every POSIX system. Safe in a signal handler.
#pragma once

namespace sawt::platform {

// Above the highest descriptor that can be open. Finite, even if the limit on open files is not.
int descriptor_end() noexcept;

// What other threads have open stays open until the exec, or they would write into each other's files.
void close_all_on_exec() noexcept;

// Unblocks all signals and replaces this process. Returns only if that fails.
void replace_process(const char* program, char* const* arguments) noexcept;

}  // namespace sawt::platform
