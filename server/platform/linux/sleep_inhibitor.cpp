// Runs `systemd-inhibit cat`, which holds a logind lock for as long as `cat` runs. `cat` reads from a socket of this
// process, so it ends when this process does. It starts only once the lock is held, so its echo confirms the lock.
#include "server/platform/sleep_inhibitor.hpp"

#include "server/platform/socket_wait.hpp"

#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <system_error>
#include <vector>

namespace sawt::platform {

struct sleep_inhibitor::lock {
    int socket = -1;
    pid_t helper = 0;

    lock() = default;
    lock(const lock&) = delete;
    lock& operator=(const lock&) = delete;

    ~lock() {
        if (socket >= 0) ::close(socket);
        if (helper == 0) return;
        ::kill(helper, SIGKILL);  // it may still be waiting for logind
        ::waitpid(helper, nullptr, 0);
    }

    // Starts the helper with the socket's other end as its standard streams. Returns an errno value, or 0.
    int start(const std::string& reason) {
        std::array<int, 2> ends{};
        if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) return errno;
        socket = ends[0];
        std::vector<std::string> words{
            "systemd-inhibit", "--what=sleep:idle", "--mode=block", "--who=Sawt", "--why=" + reason, "cat"};
        std::vector<char*> arguments(words.size() + 1, nullptr);
        for (std::size_t i = 0; i < words.size(); ++i) arguments[i] = words[i].data();
        posix_spawn_file_actions_t actions;
        ::posix_spawn_file_actions_init(&actions);
        for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
            ::posix_spawn_file_actions_adddup2(&actions, ends[1], stream);
        pid_t started = 0;
        const int error = ::posix_spawnp(&started, arguments[0], &actions, nullptr, arguments.data(), environ);
        ::posix_spawn_file_actions_destroy(&actions);
        ::close(ends[1]);
        if (error == 0) helper = started;
        return error;
    }

    // Empty once the echo has arrived; otherwise the helper's error message.
    std::string confirm() const {
        constexpr std::string_view probe = "sawt is awake\n";
        constexpr std::size_t output_bytes_max = 4096;
        const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(2);
        ::send(socket, probe.data(), probe.size(), MSG_NOSIGNAL);
        std::string output;
        while (output.size() < output_bytes_max && wait_for_socket(socket, ready_for::reading, deadline)) {
            std::array<char, 256> piece{};
            const ssize_t bytes = ::recv(socket, piece.data(), piece.size(), 0);
            if (bytes <= 0) break;
            output.append(piece.data(), static_cast<std::size_t>(bytes));
            if (output.ends_with(probe)) return {};
        }
        return "systemd-inhibit: " + (output.empty() ? "no response" : output.substr(0, output.find('\n')));
    }
};

sleep_inhibitor::sleep_inhibitor(const std::string& reason) : lock_(std::make_unique<lock>()) {
    const int error = lock_->start(reason);
    problem_ = error == 0 ? lock_->confirm() : "cannot run systemd-inhibit: " + std::generic_category().message(error);
    if (!problem_.empty()) lock_.reset();
}

sleep_inhibitor::~sleep_inhibitor() = default;

}  // namespace sawt::platform
