#include "server/platform/child_process.hpp"

#include "server/platform/posix/exec.hpp"
#include "server/platform/socket_wait.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>

#ifdef __APPLE__
#include <crt_externs.h>
#endif

namespace sawt::platform {

namespace {

struct pipe_ends {
    std::array<int, 2> ends{-1, -1};  // for reading, for writing

    pipe_ends() = default;
    pipe_ends(const pipe_ends&) = delete;
    pipe_ends& operator=(const pipe_ends&) = delete;
    ~pipe_ends() {
        close(0);
        close(1);
    }

    bool open() {
        return ::pipe(ends.data()) == 0 && ::fcntl(ends[0], F_SETFD, FD_CLOEXEC) == 0 &&
            ::fcntl(ends[1], F_SETFD, FD_CLOEXEC) == 0;
    }
    void close(std::size_t end) {
        if (ends.at(end) >= 0) ::close(ends.at(end));
        ends.at(end) = -1;
    }
};

// Returns an errno value, or 0. The program gets its own process group, and none of this process's files or sockets.
int spawn(std::vector<std::string>& words, int input, int output, pid_t& started) {
    std::vector<char*> arguments(words.size() + 1, nullptr);
    std::ranges::transform(words, arguments.begin(), [](std::string& word) { return word.data(); });
    posix_spawn_file_actions_t actions;
    posix_spawnattr_t attributes;
    ::posix_spawn_file_actions_init(&actions);
    ::posix_spawnattr_init(&attributes);
    ::posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO);
    ::posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
    ::posix_spawn_file_actions_adddup2(&actions, output, STDERR_FILENO);
#ifdef __APPLE__
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_CLOEXEC_DEFAULT);
    char** const variables = *_NSGetEnviron();
#else
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
    ::posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
    char** const variables = environ;
#endif
    const int error = ::posix_spawnp(&started, arguments[0], &actions, &attributes, arguments.data(), variables);
    ::posix_spawnattr_destroy(&attributes);
    ::posix_spawn_file_actions_destroy(&actions);
    return error;
}

// In a forked copy of this process, so only calls that are safe in a signal handler. Nothing is ever written to the
// pipe: it closes when the parent dies or restarts itself.
[[noreturn]] void kill_group_when_closed(int lifeline, pid_t group) {
    sigset_t all;
    sigfillset(&all);
    ::pthread_sigmask(SIG_SETMASK, &all, nullptr);
    ::setpgid(0, 0);
    ::dup2(lifeline, STDIN_FILENO);
#ifdef __APPLE__
    for (int file = 1, end = descriptor_end(); file < end; ++file) ::close(file);
#else
    ::closefrom(1);
#endif
    char unused = 0;
    while (::read(STDIN_FILENO, &unused, 1) < 0 && errno == EINTR) continue;
    ::kill(-group, SIGKILL);
    ::_exit(0);
}

}  // namespace

struct child_process::handles {
    pipe_ends input;  // stays open, because some programs end with their input
    pipe_ends output;
    pipe_ends lifeline;
    pid_t program = 0;
    pid_t watchdog = 0;

    handles() = default;
    handles(const handles&) = delete;
    handles& operator=(const handles&) = delete;

    // The program is not waited for earlier, so its number cannot have gone to another process.
    ~handles() {
        if (program > 0) ::kill(-program, SIGKILL);
        if (watchdog > 0) ::kill(watchdog, SIGKILL);
        for (const pid_t child : {watchdog, program})
            if (child > 0) ::waitpid(child, nullptr, 0);
    }
};

child_process::child_process(std::unique_ptr<handles> started) : handles_(std::move(started)) {}
child_process::child_process(child_process&& other) noexcept = default;
child_process::~child_process() = default;

boost::system::result<child_process> child_process::start(std::vector<std::string> arguments) {
    const auto failure = [](int error) { return boost::system::error_code(error, boost::system::generic_category()); };
    auto made = std::make_unique<handles>();
    if (!made->input.open() || !made->output.open() || !made->lifeline.open()) return failure(errno);
    pid_t program = 0;
    if (const int error = spawn(arguments, made->input.ends[0], made->output.ends[1], program)) return failure(error);
    made->program = program;
    made->output.close(1);
    made->watchdog = ::fork();
    if (made->watchdog == 0) kill_group_when_closed(made->lifeline.ends[0], program);
    if (made->watchdog < 0) return failure(errno);
    return child_process(std::move(made));
}

std::optional<std::string> child_process::read(std::chrono::milliseconds within) {
    const int output = handles_->output.ends[0];
    if (!wait_for_socket(output, ready_for::reading, std::chrono::steady_clock::now() + within)) return "";
    std::array<char, 4096> piece{};
    const ssize_t bytes = ::read(output, piece.data(), piece.size());
    if (bytes < 0 && errno == EINTR) return "";
    if (bytes <= 0) return std::nullopt;
    return std::string(piece.data(), static_cast<std::size_t>(bytes));
}

}  // namespace sawt::platform
