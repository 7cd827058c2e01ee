// The Windows headers, and conversions between their types and ours. Only for the files of this folder.
#pragma once

// clang-format off: winsock2.h must come first
#include <winsock2.h>
#include <windows.h>
// clang-format on

#include <boost/system/error_code.hpp>

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace sawt::platform {

// Between UTF-8 and UTF-16. Invalid input becomes U+FFFD.
std::wstring to_wide(std::string_view text);
std::string to_utf8(std::wstring_view text);

// Nothing if the variable is unset or empty.
std::optional<std::wstring> environment_variable(const wchar_t* name);

// Appends one argument so that the program started with `line` reads it unchanged.
void append_argument(std::wstring& line, std::wstring_view argument);

// GetLastError() as an errno value, which is what the other layers understand.
boost::system::error_code last_error();

struct close_handle {
    void operator()(HANDLE handle) const { ::CloseHandle(handle); }
};
using unique_handle = std::unique_ptr<void, close_handle>;

// Null instead of INVALID_HANDLE_VALUE.
inline unique_handle owned(HANDLE handle) { return unique_handle(handle == INVALID_HANDLE_VALUE ? nullptr : handle); }

struct local_free {
    void operator()(void* memory) const { ::LocalFree(memory); }
};
template <class T> using local_memory = std::unique_ptr<T, local_free>;

}  // namespace sawt::platform
