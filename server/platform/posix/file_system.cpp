#include "server/platform/file_system.hpp"

#include <sys/stat.h>

namespace sawt::platform {

namespace fs = std::filesystem;

bool others_can_read(const fs::path& file) {
    std::error_code ignored;
    struct stat own {};
    struct stat folder {};
    if (::stat(file.c_str(), &own) != 0 || ::stat(fs::absolute(file, ignored).parent_path().c_str(), &folder) != 0)
        return false;
    return (own.st_mode & (S_IRGRP | S_IROTH)) != 0 && (folder.st_mode & (S_IXGRP | S_IXOTH)) != 0;
}

std::string_view how_to_restrict_folder() { return "restrict the folder with chmod 700"; }

void match_permissions(const fs::path& /*side_file*/, const fs::path& /*database*/) {}

}  // namespace sawt::platform
