#include "server/platform/windows/console.hpp"

#include <fcntl.h>
#include <io.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>

namespace sawt::platform {

namespace {

UINT original_code_page = 0;

void change_mode(DWORD standard_stream, DWORD set, DWORD clear) {
    const HANDLE handle = ::GetStdHandle(standard_stream);
    if (DWORD mode = 0; ::GetConsoleMode(handle, &mode)) ::SetConsoleMode(handle, (mode | set) & ~clear);
}

// Windows ends the process when this returns, or after five seconds. Until then the main thread can stop in order.
BOOL WINAPI on_console_event(DWORD event) {
    if (event == CTRL_C_EVENT || event == CTRL_BREAK_EVENT) return FALSE;  // the C runtime makes signals of these
    std::raise(SIGTERM);
    ::Sleep(INFINITE);
    return TRUE;
}

}  // namespace

void prepare_console() {
    for (std::FILE* stream : {stdout, stderr}) ::_setmode(::_fileno(stream), _O_BINARY);
    if (!is_console(STD_INPUT_HANDLE)) ::_setmode(::_fileno(stdin), _O_BINARY);  // typed lines end in CR LF

    original_code_page = ::GetConsoleOutputCP();
    if (::SetConsoleOutputCP(CP_UTF8)) std::atexit([] { ::SetConsoleOutputCP(original_code_page); });
    change_mode(STD_OUTPUT_HANDLE, ENABLE_PROCESSED_OUTPUT | ENABLE_VIRTUAL_TERMINAL_PROCESSING, 0);
    // In this mode a stray click selects text, and blocks every thread that logs until a key is pressed.
    if (has_own_console()) change_mode(STD_INPUT_HANDLE, ENABLE_EXTENDED_FLAGS, ENABLE_QUICK_EDIT_MODE);

    // The newest handler is asked first. The C runtime adds its own at the first call of signal(), and would take a
    // closing window for SIGBREAK.
    std::signal(SIGBREAK, SIG_DFL);
    ::SetConsoleCtrlHandler(on_console_event, TRUE);
}

bool is_console(DWORD standard_stream) {
    DWORD mode = 0;
    return ::GetConsoleMode(::GetStdHandle(standard_stream), &mode);
}

bool has_own_console() {
    std::array<DWORD, 2> processes{};
    return ::GetConsoleProcessList(processes.data(), processes.size()) == 1;
}

}  // namespace sawt::platform
