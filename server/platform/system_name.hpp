// The operating system that this program was built for.
#pragma once

#include <string_view>

namespace sawt::platform {

#if defined(_WIN32)
inline constexpr std::string_view system_name = "windows";
#elif defined(__APPLE__)
inline constexpr std::string_view system_name = "macos";
#else
inline constexpr std::string_view system_name = "linux";
#endif

}  // namespace sawt::platform
