// Waits until a file's or folder's data is on the disk. Safe in a signal handler.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>

namespace sawt::platform {

// Returns 0, or -1 with errno. On macOS fsync() leaves the data in the drive's cache.
inline int flush_to_disk(int descriptor) noexcept {
#ifdef F_FULLFSYNC
    if (::fcntl(descriptor, F_FULLFSYNC) == 0) return 0;
    if (errno != ENOTSUP && errno != ENOTTY && errno != EINVAL) return -1;  // not every file system has it
#endif
    return ::fsync(descriptor);
}

}  // namespace sawt::platform
