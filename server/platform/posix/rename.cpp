#include "server/platform/rename.hpp"

#include <cerrno>
#include <cstdio>

namespace sawt::platform {

boost::system::error_code rename(const std::filesystem::path& from, const std::filesystem::path& to) {
    if (std::rename(from.c_str(), to.c_str()) == 0) return {};
    return {errno, boost::system::generic_category()};
}

}  // namespace sawt::platform
