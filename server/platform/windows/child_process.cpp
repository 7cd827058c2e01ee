#include "server/platform/child_process.hpp"

#include "server/platform/windows/system.hpp"

#include <array>

namespace sawt::platform {

struct child_process::handles {
    unique_handle input;  // stays open, because some programs end with their input
    unique_handle output;
    unique_handle job;  // closing it ends the program, also when this process dies
};

child_process::child_process(std::unique_ptr<handles> started) : handles_(std::move(started)) {}
child_process::child_process(child_process&& other) noexcept = default;
child_process::~child_process() = default;

boost::system::result<child_process> child_process::start(std::vector<std::string> arguments) {
    auto made = std::make_unique<handles>();
    made->job = owned(::CreateJobObjectW(nullptr, nullptr));
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
    limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE;
    if (!made->job ||
        !::SetInformationJobObject(made->job.get(), JobObjectExtendedLimitInformation, &limits, sizeof limits))
        return last_error();

    SECURITY_ATTRIBUTES inherited{sizeof(SECURITY_ATTRIBUTES), nullptr, TRUE};
    HANDLE reads = nullptr, writes = nullptr;
    if (!::CreatePipe(&reads, &writes, &inherited, 0)) return last_error();
    const unique_handle its_input(reads);
    made->input.reset(writes);
    if (!::CreatePipe(&reads, &writes, &inherited, 0)) return last_error();
    const unique_handle its_output(writes);
    made->output.reset(reads);

    // It inherits these two handles alone, and so none of the server's sockets.
    std::array<HANDLE, 2> passed{its_input.get(), its_output.get()};
    SIZE_T list_bytes = 0;
    ::InitializeProcThreadAttributeList(nullptr, 1, 0, &list_bytes);
    std::vector<char> list(list_bytes);
    STARTUPINFOEXW startup{};
    startup.StartupInfo.cb = sizeof startup;
    startup.StartupInfo.dwFlags = STARTF_USESTDHANDLES;
    startup.StartupInfo.hStdInput = its_input.get();
    startup.StartupInfo.hStdOutput = startup.StartupInfo.hStdError = its_output.get();
    startup.lpAttributeList = static_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(static_cast<void*>(list.data()));
    if (!::InitializeProcThreadAttributeList(startup.lpAttributeList, 1, 0, &list_bytes)) return last_error();

    // Otherwise Windows looks for the program in the working folder, which may be a data folder from someone else.
    ::SetEnvironmentVariableW(L"NoDefaultCurrentDirectoryInExePath", L"1");
    std::wstring line;
    for (const std::string& argument : arguments) append_argument(line, to_wide(argument));
    PROCESS_INFORMATION process{};
    const bool is_started = ::UpdateProcThreadAttribute(startup.lpAttributeList, 0, PROC_THREAD_ATTRIBUTE_HANDLE_LIST,
                                passed.data(), sizeof passed, nullptr, nullptr) &&
        ::CreateProcessW(nullptr, line.data(), nullptr, nullptr, TRUE,
            EXTENDED_STARTUPINFO_PRESENT | CREATE_SUSPENDED | CREATE_NO_WINDOW, nullptr, nullptr, &startup.StartupInfo,
            &process);
    const auto not_started = last_error();
    ::DeleteProcThreadAttributeList(startup.lpAttributeList);
    if (!is_started) return not_started;
    const unique_handle program(process.hProcess), thread(process.hThread);
    if (!::AssignProcessToJobObject(made->job.get(), program.get())) {
        const auto failed = last_error();
        ::TerminateProcess(program.get(), 1);
        return failed;
    }
    ::ResumeThread(thread.get());
    return child_process(std::move(made));
}

// An anonymous pipe cannot be waited for with a time limit.
std::optional<std::string> child_process::read(std::chrono::milliseconds within) {
    DWORD bytes = 0;
    if (!::PeekNamedPipe(handles_->output.get(), nullptr, 0, nullptr, &bytes, nullptr)) return std::nullopt;
    if (bytes == 0) {
        ::Sleep(static_cast<DWORD>(within.count()));
        return "";
    }
    std::string piece(bytes, '\0');
    if (!::ReadFile(handles_->output.get(), piece.data(), bytes, &bytes, nullptr)) return std::nullopt;
    return piece.substr(0, bytes);
}

}  // namespace sawt::platform
