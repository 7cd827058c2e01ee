// Files are opened with CreateFileW, for its access control, and are held as C descriptors, as on POSIX.
#include "server/platform/file.hpp"

#include "server/platform/rename.hpp"
#include "server/platform/windows/security.hpp"

#include <bcrypt.h>
#include <fcntl.h>
#include <io.h>

#include <algorithm>
#include <array>
#include <cerrno>

namespace sawt::platform {

namespace {

namespace errc = boost::system::errc;
namespace fs = std::filesystem;

constexpr DWORD share_all = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;
constexpr DWORD temporary = FILE_ATTRIBUTE_TEMPORARY | FILE_FLAG_DELETE_ON_CLOSE;
constexpr std::size_t piece_bytes_max = std::size_t{1} << 30;  // Windows counts in 32 bits

error_code checked(BOOL succeeded) { return succeeded ? error_code() : last_error(); }

HANDLE handle_of(int descriptor) { return reinterpret_cast<HANDLE>(::_get_osfhandle(descriptor)); }

OVERLAPPED at_offset(std::uint64_t offset) {
    OVERLAPPED at{};
    at.Offset = static_cast<DWORD>(offset);
    at.OffsetHigh = static_cast<DWORD>(offset >> 32);
    return at;
}

boost::system::result<int> open_descriptor(const fs::path& name, DWORD disposition, DWORD flags) {
    unique_handle opened = owned(::CreateFileW(
        name.c_str(), GENERIC_READ | GENERIC_WRITE, share_all, owner_only_file(), disposition, flags, nullptr));
    if (!opened) return last_error();
    const int descriptor = ::_open_osfhandle(reinterpret_cast<std::intptr_t>(opened.get()), _O_NOINHERIT);
    if (descriptor < 0) return make_error_code(errc::too_many_files_open);
    (void)opened.release();  // the descriptor owns it now
    return descriptor;
}

// Long enough never to be taken by chance; whoever uses it still refuses an existing name.
std::string random_suffix() {
    std::array<unsigned char, 12> bytes{};
    ::BCryptGenRandom(nullptr, bytes.data(), bytes.size(), BCRYPT_USE_SYSTEM_PREFERRED_RNG);
    std::string suffix;
    for (const unsigned char byte : bytes) suffix += "0123456789abcdefghijklmnopqrstuv"[byte % 32];
    return suffix;
}

fs::path scratch_name() {
    std::array<wchar_t, MAX_PATH + 1> folder{};
    ::GetTempPathW(folder.size(), folder.data());
    return fs::path(folder.data()) / ("sawt-" + random_suffix());
}

}  // namespace

boost::system::result<file> file::open(const fs::path& name, mode how) {
    const DWORD disposition = how == mode::create_new ? CREATE_NEW
        : how == mode::overwrite                      ? CREATE_ALWAYS
                                                      : OPEN_ALWAYS;
    const auto descriptor = open_descriptor(name, disposition, FILE_ATTRIBUTE_NORMAL);
    if (!descriptor) return descriptor.error();
    return file(*descriptor);
}

boost::system::result<file> file::create_unique(std::string& name) {
    name += random_suffix();
    return open(name, mode::create_new);
}

boost::system::result<file> file::scratch() {
    const auto descriptor = open_descriptor(scratch_name(), CREATE_NEW, temporary);
    if (!descriptor) return descriptor.error();
    return file(*descriptor);
}

std::string file::path() const { return {}; }

// An open file keeps a name, so it is moved out of its folder, which can then be removed.
boost::system::result<file> file::adopt(const std::string& path) {
    const fs::path moved = scratch_name();
    if (const auto failed = platform::rename(to_wide(path), moved)) return failed;
    const auto descriptor = open_descriptor(moved, OPEN_EXISTING, temporary);
    if (!descriptor) {
        ::DeleteFileW(moved.c_str());
        return descriptor.error();
    }
    file adopted(*descriptor);
    if (const auto failed = adopted.measure()) return failed;
    return adopted;
}

error_code file::measure() {
    LARGE_INTEGER size{};
    if (!::GetFileSizeEx(handle_of(descriptor_), &size)) return last_error();
    size_ = static_cast<std::uint64_t>(size.QuadPart);
    return {};
}

std::size_t file::read(char* into, std::size_t bytes, std::uint64_t from) const {
    OVERLAPPED at = at_offset(from);
    DWORD got = 0;
    const bool succeeded =
        ::ReadFile(handle_of(descriptor_), into, static_cast<DWORD>(std::min(bytes, piece_bytes_max)), &got, &at) ||
        ::GetLastError() == ERROR_HANDLE_EOF;
    errno = succeeded ? 0 : last_error().value();
    return got;
}

file::~file() {
    if (descriptor_ >= 0) ::_close(descriptor_);
}

// At an explicit offset, because read() moves the file pointer.
error_code file::finish() {
    for (std::string_view rest = gathered_; !rest.empty() && !failed_;) {
        OVERLAPPED at = at_offset(size_);
        DWORD written = 0;
        failed_ = checked(::WriteFile(handle_of(descriptor_), rest.data(),
            static_cast<DWORD>(std::min(rest.size(), piece_bytes_max)), &written, &at));
        if (!failed_ && written == 0) failed_ = make_error_code(errc::no_space_on_device);
        size_ += written;
        rest.remove_prefix(written);
    }
    gathered_.clear();
    return failed_;
}

error_code file::write_at(std::uint64_t offset, std::string_view text) {
    OVERLAPPED at = at_offset(offset);
    DWORD written = 0;
    if (!::WriteFile(handle_of(descriptor_), text.data(), static_cast<DWORD>(text.size()), &written, &at))
        return last_error();
    return written == text.size() ? error_code() : make_error_code(errc::no_space_on_device);
}

error_code file::sync() { return finish() ? failed_ : checked(::FlushFileBuffers(handle_of(descriptor_))); }

error_code file::truncate() {
    const HANDLE handle = handle_of(descriptor_);
    return checked(::SetFilePointerEx(handle, {}, nullptr, FILE_BEGIN) && ::SetEndOfFile(handle));
}

// Nobody else can read a locked byte, so the lock lies far beyond the content.
error_code file::try_lock() {
    OVERLAPPED at = at_offset(std::uint64_t{1} << 30);
    if (::LockFileEx(handle_of(descriptor_), LOCKFILE_EXCLUSIVE_LOCK | LOCKFILE_FAIL_IMMEDIATELY, 0, 1, 0, &at))
        return {};
    return ::GetLastError() == ERROR_LOCK_VIOLATION ? make_error_code(errc::operation_would_block) : last_error();
}

error_code make_private_folder(const fs::path& folder) {
    return checked(::CreateDirectoryW(folder.c_str(), owner_only_folder()));
}

std::string make_scratch_folder() {
    const fs::path name = scratch_name();
    return make_private_folder(name) ? std::string{} : name.string();
}

error_code sync_folder(const fs::path& folder) {
    const unique_handle opened = owned(::CreateFileW(
        folder.c_str(), GENERIC_WRITE, share_all, nullptr, OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS, nullptr));
    if (!opened || ::FlushFileBuffers(opened.get())) return {};
    const DWORD error = ::GetLastError();
    const bool is_unsupported = error == ERROR_INVALID_FUNCTION || error == ERROR_NOT_SUPPORTED ||
        error == ERROR_INVALID_PARAMETER || error == ERROR_INVALID_HANDLE || error == ERROR_ACCESS_DENIED;
    return is_unsupported ? error_code() : last_error();
}

// For a folder, the right to write data is the right to add files.
bool is_writable(const fs::path& name) {
    DWORD volume = 0;
    const unique_handle opened = owned(::CreateFileW(
        name.c_str(), FILE_WRITE_DATA, share_all, nullptr, OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS, nullptr));
    if (!opened) return ::GetLastError() != ERROR_ACCESS_DENIED && ::GetLastError() != ERROR_WRITE_PROTECT;
    ::GetVolumeInformationByHandleW(opened.get(), nullptr, 0, nullptr, nullptr, &volume, nullptr, 0);
    return (volume & FILE_READ_ONLY_VOLUME) == 0;
}

bool names_open_stream(const fs::path& name) {
    return ::_wcsicmp(name.c_str(), L"NUL") == 0 || ::_wcsicmp(name.c_str(), L"CON") == 0;
}

bool is_out_of_space(int error) { return error == ENOSPC || error == EFBIG; }

}  // namespace sawt::platform
