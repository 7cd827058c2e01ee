#include "server/platform/file_system.hpp"

#include <sys/stat.h>
#include <sys/sysmacros.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <sstream>
#include <string_view>

namespace sawt::platform {

namespace {

namespace fs = std::filesystem;

constexpr auto network_types = std::to_array<std::string_view>({"afs", "beegfs", "ceph", "cifs", "coda", "gfs2", "gpfs",
    "lustre", "nfs", "nfs4", "ocfs2", "smb3", "fuse.ceph-fuse", "fuse.gcsfuse", "fuse.glusterfs", "fuse.gvfsd-fuse",
    "fuse.kio-fuse", "fuse.rclone", "fuse.s3fs", "fuse.smbnetfs", "fuse.sshfs"});

// FUSE drivers of local disks, such as exFAT and NTFS, have a device or an image file as their source. Those of remote
// folders have "host:path" or a URL.
bool is_network_mount(std::string_view type, std::string_view source) {
    if (std::ranges::find(network_types, type) != network_types.end()) return true;
    const bool is_fuse = type == "fuse" || type.starts_with("fuse.");
    return is_fuse && !source.starts_with('/') && source.find(':') != std::string_view::npos;
}

// "MAJOR:MINOR", as the mount table has it.
std::optional<std::string> device_of(const fs::path& path) {
    std::error_code ignored;
    struct stat status {};
    for (fs::path at = fs::absolute(path, ignored); ::stat(at.c_str(), &status) != 0; at = at.parent_path())
        if (!at.has_relative_path()) return std::nullopt;
    return std::to_string(major(status.st_dev)) + ":" + std::to_string(minor(status.st_dev));
}

}  // namespace

// statfs() reports one type for all FUSE drivers, so this reads the mount table: see proc_pid_mountinfo(5).
std::optional<std::string> network_file_system(const fs::path& path) {
    const auto wanted = device_of(path);
    std::ifstream table("/proc/self/mountinfo");
    for (std::string line; std::getline(table, line);) {
        std::istringstream fields(line);
        std::string skipped, device, type, source;
        fields >> skipped >> skipped >> device;
        if (device != wanted) continue;
        while (fields >> skipped)
            if (skipped == "-") break;
        fields >> type >> source;
        if (is_network_mount(type, source)) return type;
    }
    return std::nullopt;
}

}  // namespace sawt::platform
