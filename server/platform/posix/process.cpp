#include "server/platform/process.hpp"

#include "server/platform/posix/exec.hpp"
#include "server/platform/posix/flush.hpp"

#include <fcntl.h>
#include <pthread.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <cstdlib>

namespace sawt::platform {

namespace {

constexpr int descriptors_max = 1 << 20;

std::atomic<int> exit_status;
std::atomic<const char*> exit_message;
void (*crash_handler)() = nullptr;

}  // namespace

std::int64_t process_id() { return ::getpid(); }

void set_environment(const char* name, const std::string& value) { ::setenv(name, value.c_str(), 1); }

std::optional<std::uint64_t> raise_open_file_limit() {
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return std::nullopt;
    // macOS accepts its infinite hard limit, and then reports a number that no process can open.
    constexpr rlim_t most = descriptors_max;
    const rlim_t allowed = limit.rlim_max == RLIM_INFINITY ? 10'240 : std::min(limit.rlim_max, most);
    for (const rlim_t wanted : {allowed, std::min<rlim_t>(allowed, 10'240)}) {
        const rlimit raised{wanted, limit.rlim_max};
        if (wanted > limit.rlim_cur && ::setrlimit(RLIMIT_NOFILE, &raised) == 0) return wanted;
    }
    return std::min(limit.rlim_cur, most);
}

bool is_terminal(stream which) {
    if (which == stream::errors) return ::isatty(STDERR_FILENO) != 0;
    return ::isatty(which == stream::input ? STDIN_FILENO : STDOUT_FILENO) != 0;
}

// The variable is handed down to programs whose output goes elsewhere, so it is compared (systemd.exec(5)).
bool prints_into_journal() {
    const char* const journal = std::getenv("JOURNAL_STREAM");
    struct stat out {};
    return journal != nullptr && ::fstat(STDOUT_FILENO, &out) == 0 &&
        journal == std::to_string(out.st_dev) + ":" + std::to_string(out.st_ino);
}

int reload_signal() { return SIGHUP; }

void ignore_reload_signal() { std::signal(SIGHUP, SIG_IGN); }

void ignore_write_signals() {
    for (const int signal : {SIGPIPE, SIGXFSZ}) std::signal(signal, SIG_IGN);
}

void exit_after(unsigned seconds, int status, const char* message) {
    exit_status = status;
    exit_message = message;
    std::signal(SIGALRM, [](int) {
        print_error(exit_message.load());
        ::_exit(exit_status);
    });
    ::alarm(seconds);
}

void on_crash(void (*handler)()) {
    crash_handler = handler;
    struct sigaction handling {};
    handling.sa_handler = [](int signal) {
        crash_handler();
        std::signal(signal, SIG_DFL);
        std::raise(signal);
    };
    handling.sa_flags = SA_ONSTACK | SA_NODEFER;
    for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT}) ::sigaction(signal, &handling, nullptr);
}

void use_crash_stack(std::span<char> memory) noexcept {
    stack_t stack{};
    if (::sigaltstack(nullptr, &stack) != 0 || (stack.ss_flags & SS_DISABLE) == 0)
        return;  // a sanitizer brings its own
    stack = {};
    stack.ss_sp = memory.data();
    stack.ss_size = memory.size();
    ::sigaltstack(&stack, nullptr);
}

void print_error(std::string_view text) noexcept {
    if (::write(STDERR_FILENO, text.data(), text.size()) < 0) return;  // nobody listens
}

bool append_durably(const char* file, std::string_view text) noexcept {
    const int opened = ::open(file, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    if (opened < 0) return false;
    const bool written = ::write(opened, text.data(), text.size()) == std::ssize(text) && flush_to_disk(opened) == 0;
    ::close(opened);
    return written;
}

int descriptor_end() noexcept { return std::clamp(::getdtablesize(), 1024, descriptors_max); }

void close_all_on_exec() noexcept {
    for (int file = 3, end = descriptor_end(); file < end; ++file) ::fcntl(file, F_SETFD, FD_CLOEXEC);
}

void replace_process(const char* program, char* const* arguments) noexcept {
    sigset_t none;
    sigemptyset(&none);
    ::pthread_sigmask(SIG_SETMASK, &none, nullptr);
    ::execv(program, arguments);
}

}  // namespace sawt::platform
