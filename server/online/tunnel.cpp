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
constexpr auto steady_run = 15s;
constexpr std::size_t output_line_bytes_max = 500;

}  // namespace

tunnel::tunnel(std::vector<std::string> arguments, listener told)
    : arguments_(std::move(arguments)), told_(std::move(told)), thread_([this] { keep_running(); }) {}

tunnel::~tunnel() {
    is_stopping_ = true;
    thread_.join();
}

void tunnel::keep_running() {
    for (auto pause = 1s; !is_stopping_; pause = std::min(2 * pause, pause_max)) {
        const auto started = steady_clock::now();
        const std::string why = run_once();
        if (is_stopping_) return;
        if (steady_clock::now() - started > steady_run) pause = 1s;
        told_.ended(why);
        for (const auto until = steady_clock::now() + pause; !is_stopping_ && steady_clock::now() < until;)
            std::this_thread::sleep_for(poll_time);
    }
}

// Returns why it ended.
std::string tunnel::run_once() {
    auto program = platform::child_process::start(arguments_);
    if (!program) return "cannot run " + arguments_.front() + ": " + program.error().message();
    told_.started();
    std::string line, last_line = arguments_.front() + " has ended";
    while (!is_stopping_ && !told_.needs_restart()) {
        const auto output = program->read(poll_time);
        for (const char letter : output.value_or("\n")) {
            if (letter != '\n' && letter != '\r' && line.size() < output_line_bytes_max) line += letter;
            if (letter != '\n') continue;
            if (!net::trimmed(line).empty()) told_.printed(last_line = line);
            line.clear();
        }
        if (!output) break;
    }
    return last_line;
}

}  // namespace sawt::online
