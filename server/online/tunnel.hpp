// Runs a tunnel program on a thread of its own, and starts it again whenever it ends, until this is destroyed.
#pragma once

#include <atomic>
#include <functional>
#include <string>
#include <thread>
#include <vector>

namespace sawt::online {

class tunnel {
public:
    // All are called on the tunnel's thread.
    struct listener {
        std::function<void()> started;
        std::function<void(const std::string& line)> printed;  // never a blank line
        std::function<void(const std::string& why)> ended;
        std::function<bool()> needs_restart;
    };

    tunnel(std::vector<std::string> arguments, listener told);
    ~tunnel();

private:
    void keep_running();
    std::string run_once();

    const std::vector<std::string> arguments_;
    const listener told_;
    std::atomic<bool> is_stopping_ = false;
    std::thread thread_;  // last: it uses all of the above
};

}  // namespace sawt::online
