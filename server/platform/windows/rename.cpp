#include "server/platform/rename.hpp"

#include "server/platform/windows/system.hpp"

namespace sawt::platform {

namespace {

constexpr DWORD first_pause_ms = 10;
constexpr DWORD last_pause_ms = 2560;  // the pauses double, and add up to 5.1 seconds

// An open file gives a sharing violation. A folder with an open file in it, or an open target, gives "access denied".
bool may_be_held(DWORD error) {
    return error == ERROR_SHARING_VIOLATION || error == ERROR_LOCK_VIOLATION || error == ERROR_ACCESS_DENIED;
}

}  // namespace

// A file may also move to another volume, as file::adopt needs.
boost::system::error_code rename(const std::filesystem::path& from, const std::filesystem::path& to) {
    for (DWORD pause_ms = first_pause_ms;; pause_ms *= 2) {
        if (::MoveFileExW(from.c_str(), to.c_str(), MOVEFILE_REPLACE_EXISTING | MOVEFILE_COPY_ALLOWED)) return {};
        if (pause_ms > last_pause_ms || !may_be_held(::GetLastError())) return last_error();
        ::Sleep(pause_ms);
    }
}

}  // namespace sawt::platform
