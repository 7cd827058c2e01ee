#include "server/platform/process.hpp"

#include "server/platform/posix/exec.hpp"

#include <crt_externs.h>
#include <mach-o/dyld.h>
#include <pthread.h>

#include <array>
#include <climits>

namespace sawt::platform {

void prepare_process() {}

std::vector<std::string> command_line() { return {*::_NSGetArgv(), *::_NSGetArgv() + *::_NSGetArgc()}; }

void name_this_thread(const std::string& name) { ::pthread_setname_np(name.c_str()); }

void restart(char* const* arguments) noexcept {
    std::array<char, PATH_MAX> program{};
    std::uint32_t size = program.size();
    if (::_NSGetExecutablePath(program.data(), &size) != 0) return;
    close_all_on_exec();
    replace_process(program.data(), arguments);
}

}  // namespace sawt::platform
