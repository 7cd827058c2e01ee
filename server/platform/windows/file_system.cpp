#include "server/platform/file_system.hpp"

#include "server/platform/windows/system.hpp"

namespace sawt::platform {

// The volume's path follows links, and is found for a path that does not exist yet.
std::optional<std::string> network_file_system(const std::filesystem::path& path) {
    constexpr DWORD path_chars_max = 32'768;
    std::wstring volume(path_chars_max, L'\0');
    if (!::GetVolumePathNameW(path.c_str(), volume.data(), path_chars_max)) return std::nullopt;
    if (::GetDriveTypeW(volume.c_str()) != DRIVE_REMOTE) return std::nullopt;
    return to_utf8(volume.c_str());
}

}  // namespace sawt::platform
