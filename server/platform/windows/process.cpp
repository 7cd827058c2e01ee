#include "server/platform/process.hpp"

#include "server/platform/windows/console.hpp"
#include "server/platform/windows/security.hpp"

#include <shellapi.h>

#include <array>
#include <csignal>
#include <cstdlib>
#include <thread>

namespace sawt::platform {

namespace {

// Windows cannot replace a process. A restart is a new process, which waits until the old one has released its files.
constexpr const wchar_t* predecessor_variable = L"SAWT_RESTARTED_FROM";
constexpr DWORD predecessor_wait_ms = 10'000;
constexpr UINT restarted_status = 3;

constexpr std::size_t command_chars_max = 32'768;

void (*crash_handler)() = nullptr;

// Filled by on_crash(): after a crash the heap may be damaged, and the stack used up.
std::wstring own_file, own_id, argument_buffer, command_buffer;

// Valid until the next call.
const wchar_t* widen_after_crash(const char* text) {
    if (::MultiByteToWideChar(CP_UTF8, 0, text, -1, argument_buffer.data(), command_chars_max) == 0) return L"";
    return argument_buffer.c_str();
}

void wait_for_predecessor() {
    const auto id = environment_variable(predecessor_variable);
    if (!id) return;
    ::SetEnvironmentVariableW(predecessor_variable, nullptr);
    if (const unique_handle process{::OpenProcess(SYNCHRONIZE, FALSE, std::wcstoul(id->c_str(), nullptr, 10))})
        ::WaitForSingleObject(process.get(), predecessor_wait_ms);
}

}  // namespace

void prepare_process() {
    wait_for_predecessor();
    prepare_console();
    if (::GetACP() != CP_UTF8)
        print_error("sawt: warning: this Windows is older than Windows 10 version 1903; use only ASCII file names\n");
}

std::int64_t process_id() { return ::GetCurrentProcessId(); }

std::vector<std::string> command_line() {
    int count = 0;
    const local_memory<wchar_t*> words(::CommandLineToArgvW(::GetCommandLineW(), &count));
    std::vector<std::string> all;
    for (int i = 0; words && i < count; ++i) all.push_back(to_utf8(words.get()[i]));
    return all;
}

void set_environment(const char* name, const std::string& value) {
    ::_wputenv_s(to_wide(name).c_str(), to_wide(value).c_str());
}

// Looked up by name, because the compiler's import library does not have it.
void name_this_thread(const std::string& name) {
    using setter = HRESULT(WINAPI*)(HANDLE, const wchar_t*);
    const auto found = ::GetProcAddress(::GetModuleHandleW(L"kernel32.dll"), "SetThreadDescription");
    if (found != nullptr)
        reinterpret_cast<setter>(reinterpret_cast<void (*)()>(found))(::GetCurrentThread(), to_wide(name).c_str());
}

// Sockets count only towards the limit on a process's handles.
std::optional<std::uint64_t> raise_open_file_limit() { return std::uint64_t{1} << 24; }

bool is_terminal(stream which) {
    if (which == stream::errors) return is_console(STD_ERROR_HANDLE);
    return is_console(which == stream::input ? STD_INPUT_HANDLE : STD_OUTPUT_HANDLE);
}

bool prints_into_journal() { return false; }

int reload_signal() { return SIGBREAK; }  // Ctrl+Break

void ignore_reload_signal() { std::signal(SIGBREAK, SIG_IGN); }

void ignore_write_signals() {}  // Windows has none

void exit_after(unsigned seconds, int status, const char* message) {
    std::thread([=] {
        ::Sleep(seconds * 1000);
        print_error(message);
        ::TerminateProcess(::GetCurrentProcess(), static_cast<UINT>(status));
    }).detach();
}

void on_crash(void (*handler)()) {
    crash_handler = handler;
    own_file.resize(command_chars_max);
    own_file.resize(::GetModuleFileNameW(nullptr, own_file.data(), command_chars_max));
    own_id = std::to_wstring(::GetCurrentProcessId());
    argument_buffer.resize(command_chars_max);
    command_buffer.reserve(command_chars_max);
    owner_only_file();
    ::SetUnhandledExceptionFilter([](EXCEPTION_POINTERS*) -> LONG {
        crash_handler();
        return EXCEPTION_CONTINUE_SEARCH;
    });
    std::signal(SIGABRT, [](int) { crash_handler(); });
}

// Windows runs the handler on the thread's own stack, of which it can hold some back.
void use_crash_stack(std::span<char> /*memory*/) noexcept {
    ULONG bytes = 256 * 1024;
    ::SetThreadStackGuarantee(&bytes);
}

void print_error(std::string_view text) noexcept {
    DWORD written = 0;
    ::WriteFile(::GetStdHandle(STD_ERROR_HANDLE), text.data(), static_cast<DWORD>(text.size()), &written, nullptr);
}

bool append_durably(const char* file, std::string_view text) noexcept {
    const unique_handle opened = owned(::CreateFileW(widen_after_crash(file), GENERIC_WRITE,
        FILE_SHARE_READ | FILE_SHARE_WRITE, owner_only_file(), OPEN_ALWAYS, FILE_ATTRIBUTE_NORMAL, nullptr));
    DWORD written = 0;
    return opened && ::SetFilePointerEx(opened.get(), {}, nullptr, FILE_END) &&
        ::WriteFile(opened.get(), text.data(), static_cast<DWORD>(text.size()), &written, nullptr) &&
        written == text.size() && ::FlushFileBuffers(opened.get());
}

// No handles are inherited, or the new process would keep the old sockets open. It still gets the standard streams.
void restart(char* const* arguments) noexcept {
    command_buffer.clear();
    for (; *arguments != nullptr; ++arguments) append_argument(command_buffer, widen_after_crash(*arguments));
    ::SetEnvironmentVariableW(predecessor_variable, own_id.c_str());
    STARTUPINFOW start{};
    start.cb = sizeof start;
    PROCESS_INFORMATION started{};
    if (::CreateProcessW(
            own_file.c_str(), command_buffer.data(), nullptr, nullptr, FALSE, 0, nullptr, nullptr, &start, &started))
        ::TerminateProcess(::GetCurrentProcess(), restarted_status);
}

}  // namespace sawt::platform
