// With the limits of macOS, which accepts and stores an infinite limit on open files.
#include "server/platform/posix/exec.hpp"
#include "server/platform/process.hpp"
#include "tests/catch.hpp"

#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <climits>

namespace {
rlimit injected{256, RLIM_INFINITY};
}

// NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming): the linker chooses these names
extern "C" int __real_getrlimit(int resource, rlimit* into);
extern "C" int __real_setrlimit(int resource, const rlimit* wanted);

// The sanitizers call these two for other limits, before they can check any code.
extern "C" __attribute__((no_sanitize("address", "thread", "undefined"))) int __wrap_getrlimit(
    int resource, rlimit* into) {
    if (resource != RLIMIT_NOFILE) return __real_getrlimit(resource, into);
    *into = injected;
    return 0;
}

extern "C" __attribute__((no_sanitize("address", "thread", "undefined"))) int __wrap_setrlimit(
    int resource, const rlimit* wanted) {
    if (resource != RLIMIT_NOFILE) return __real_setrlimit(resource, wanted);
    injected = *wanted;
    return 0;
}

extern "C" int __wrap_getdtablesize() { return static_cast<int>(std::min<rlim_t>(injected.rlim_cur, INT_MAX)); }
// NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming)

TEST_CASE("an infinite hard limit on open files is not requested") {
    injected = {256, RLIM_INFINITY};
    CHECK(sawt::platform::raise_open_file_limit() == 10'240);
    CHECK(injected.rlim_cur == 10'240);
    CHECK(sawt::platform::descriptor_end() == 10'240);
}

TEST_CASE("loops over all descriptors end under an infinite limit") {
    injected = {RLIM_INFINITY, RLIM_INFINITY};
    CHECK(sawt::platform::raise_open_file_limit() == 1 << 20);
    REQUIRE(sawt::platform::descriptor_end() == 1 << 20);
    const int file = ::dup(STDERR_FILENO);
    sawt::platform::close_all_on_exec();
    CHECK(::fcntl(file, F_GETFD) == FD_CLOEXEC);
    ::close(file);
}
