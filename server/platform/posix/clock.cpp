#include "server/platform/clock.hpp"

#include <ctime>

namespace sawt::platform {

std::int64_t local_offset(std::int64_t utc_seconds) {
    const auto when = static_cast<std::time_t>(utc_seconds);
    std::tm local{};
    return localtime_r(&when, &local) == nullptr ? 0 : local.tm_gmtoff;
}

}  // namespace sawt::platform
