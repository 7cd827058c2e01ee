#include "server/platform/file_system.hpp"

#include <sys/mount.h>

namespace sawt::platform {

std::optional<std::string> network_file_system(const std::filesystem::path& path) {
    std::error_code ignored;
    struct statfs volume {};
    for (auto at = std::filesystem::absolute(path, ignored); ::statfs(at.c_str(), &volume) != 0; at = at.parent_path())
        if (!at.has_relative_path()) return std::nullopt;
    if ((volume.f_flags & MNT_LOCAL) != 0) return std::nullopt;
    return volume.f_fstypename;
}

}  // namespace sawt::platform
