// Runs `caffeinate`, which prevents idle sleep until this process ends.
#include "server/platform/sleep_inhibitor.hpp"

#include <crt_externs.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <system_error>

namespace sawt::platform {

struct sleep_inhibitor::lock {
    pid_t helper = 0;
};

sleep_inhibitor::sleep_inhibitor(const std::string& /*reason*/) : lock_(std::make_unique<lock>()) {
    std::array<std::string, 4> words{"/usr/bin/caffeinate", "-i", "-w", std::to_string(::getpid())};
    const std::array<char*, 5> arguments{words[0].data(), words[1].data(), words[2].data(), words[3].data(), nullptr};
    const int error =
        ::posix_spawn(&lock_->helper, arguments[0], nullptr, nullptr, arguments.data(), *::_NSGetEnviron());
    if (error != 0) problem_ = "cannot run caffeinate: " + std::generic_category().message(error);
}

sleep_inhibitor::~sleep_inhibitor() {
    if (!problem_.empty()) return;
    ::kill(lock_->helper, SIGTERM);
    ::waitpid(lock_->helper, nullptr, 0);
}

}  // namespace sawt::platform
