#include "server/online/tunnel.hpp"

#include "server/net/http_head.hpp"
#include "server/platform/child_process.hpp"

#include <algorithm>
#include <utility>

namespace sawt::online {

namespace {

using std::chrono::steady_clock;
using namespace std::chrono_literals;

constexpr auto poll_time = 100ms;
constexpr auto pause_max = 5s;  // between two starts; a vote may be open
constexpr auto settled_after = 2s;
constexpr std::size_t output_line_bytes_max = 500;

}  // namespace

tunnel::tunnel(const tunnel_program& program, const std::string& port, bool has_url, listener changed)
    : arguments_(arguments_of(program, port, has_url)),
      is_ssh_(!program.ssh.empty()),
      has_url_(has_url),
      changed_(std::move(changed)),
      thread_([this] { keep_running(); }) {}

tunnel::~tunnel() {
    is_stopping_ = true;
    thread_.join();
}

void tunnel::keep_running() {
    for (auto pause = 1s; !is_stopping_; pause = std::min(2 * pause, pause_max)) {
        const std::string why = run_once();
        if (is_stopping_) return;
        if (status_.is_connected) pause = 1s;
        report({false, status_.address, why});
        for (const auto until = steady_clock::now() + pause; !is_stopping_ && steady_clock::now() < until;)
            std::this_thread::sleep_for(poll_time);
    }
}

// Returns why it ended.
std::string tunnel::run_once() {
    auto program = platform::child_process::start(arguments_);
    if (!program) return "cannot run " + arguments_.front() + ": " + program.error().message();
    const auto started = steady_clock::now();
    last_line_ = arguments_.front() + " has ended";
    std::string line;
    while (!is_stopping_) {
        const auto output = program->read(poll_time);
        for (const char letter : output.value_or("\n")) {
            if (letter == '\n') take_line(std::exchange(line, {}));
            if (letter != '\n' && letter != '\r' && line.size() < output_line_bytes_max) line += letter;
        }
        if (!output) break;
        // Other programs do not say in any common way that they have connected.
        if (!is_ssh_ && has_url_ && steady_clock::now() - started > settled_after) report({true, "", ""});
    }
    return last_line_;
}

void tunnel::take_line(std::string_view line) {
    if (is_ssh_ && line.starts_with("debug")) {
        if (has_url_ && line.find("remote forward success") != std::string_view::npos) report({true, "", ""});
        return;
    }
    if (const std::string address = has_url_ ? "" : address_in(line); !address.empty()) report({true, address, ""});
    if (!net::trimmed(line).empty()) last_line_ = line;
}

void tunnel::report(const tunnel_status& now) {
    if (std::exchange(status_, now) != now) changed_(now);
}

}  // namespace sawt::online
