#include "server/platform/windows/system.hpp"

#include <cerrno>

namespace sawt::platform {

std::wstring to_wide(std::string_view text) {
    std::wstring wide(text.size(), L'\0');
    const auto size = static_cast<int>(text.size());
    wide.resize(::MultiByteToWideChar(CP_UTF8, 0, text.data(), size, wide.data(), size));
    return wide;
}

std::string to_utf8(std::wstring_view text) {
    std::string narrow(3 * text.size(), '\0');
    narrow.resize(::WideCharToMultiByte(CP_UTF8, 0, text.data(), static_cast<int>(text.size()), narrow.data(),
        static_cast<int>(narrow.size()), nullptr, nullptr));
    return narrow;
}

std::optional<std::wstring> environment_variable(const wchar_t* name) {
    std::wstring value(::GetEnvironmentVariableW(name, nullptr, 0), L'\0');
    value.resize(::GetEnvironmentVariableW(name, value.data(), static_cast<DWORD>(value.size())));
    return value.empty() ? std::nullopt : std::optional(value);
}

// Backslashes are doubled only before a quotation mark.
void append_argument(std::wstring& line, std::wstring_view argument) {
    line += line.empty() ? L"\"" : L" \"";
    std::size_t backslashes = 0;
    for (const wchar_t c : argument) {
        if (c == L'"') line.append(backslashes + 1, L'\\');
        backslashes = c == L'\\' ? backslashes + 1 : 0;
        line += c;
    }
    line.append(backslashes, L'\\');
    line += L'"';
}

boost::system::error_code last_error() {
    using boost::system::generic_category;
    constexpr DWORD quota_exceeded = 1295;  // ERROR_DISK_QUOTA_EXCEEDED, which MinGW's headers lack
    const DWORD error = ::GetLastError();
    switch (error) {
        case ERROR_HANDLE_DISK_FULL:
        case quota_exceeded: return {ENOSPC, generic_category()};
        case ERROR_FILE_TOO_LARGE: return {EFBIG, generic_category()};
        case ERROR_SHARING_VIOLATION: return {EBUSY, generic_category()};
        case ERROR_WRITE_PROTECT: return {EROFS, generic_category()};
        default: break;
    }
    const auto known = boost::system::system_category().default_error_condition(static_cast<int>(error));
    return {error != 0 && known.category() == generic_category() ? known.value() : EIO, generic_category()};
}

}  // namespace sawt::platform
