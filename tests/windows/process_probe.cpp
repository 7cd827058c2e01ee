// What a script outside Wine cannot do. Usage:
//
//   process_probe URL                       a mock browser: appends the URL to the file $SAWT_OPENED
//   process_probe close-console PID         tells that process that its console window is closing
//   process_probe fault|abort FILE WORD...  crashes, appends a line to FILE, and restarts to print the words
#include "server/platform/process.hpp"
#include "server/platform/windows/system.hpp"

#include <cstdlib>
#include <fstream>
#include <iostream>
#include <thread>

namespace {

using namespace sawt::platform;

char** arguments = nullptr;

// As the console does it: a new thread in that process starts at CtrlRoutine, which is at one address in all processes.
int close_console(DWORD id) {
    const unique_handle process(::OpenProcess(PROCESS_ALL_ACCESS, FALSE, id));
    const auto routine = reinterpret_cast<LPTHREAD_START_ROUTINE>(
        ::GetProcAddress(::GetModuleHandleW(L"kernelbase.dll"), "CtrlRoutine"));
    const unique_handle thread(::CreateRemoteThread(
        process.get(), nullptr, 0, routine, reinterpret_cast<void*>(CTRL_CLOSE_EVENT), 0, nullptr));
    return thread ? 0 : 1;
}

}  // namespace

int main(int argc, char** argv) {
    prepare_process();
    if (argc == 2) std::ofstream(std::getenv("SAWT_OPENED"), std::ios::app | std::ios::binary) << argv[1] << '\n';
    if (argc < 3) return 0;
    const std::string command = argv[1];
    if (command == "close-console") return close_console(std::stoul(argv[2]));
    if (command == "print") {
        for (const std::string& word : command_line()) std::cout << word << '\n';
        return 0;
    }
    static std::string print = "print";
    argv[1] = print.data();
    arguments = argv;
    on_crash([] {
        if (append_durably(arguments[2], "crashed\n")) restart(arguments);
    });
    std::thread([&] {
        if (command == "abort") std::abort();
        *static_cast<volatile int*>(nullptr) = 0;
    }).join();
    return 1;
}
