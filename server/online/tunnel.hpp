// Runs a tunnel program on a thread of its own, and starts it again whenever it ends, until this is destroyed.
#pragma once

#include "server/online/tunnel_program.hpp"

#include <atomic>
#include <functional>
#include <thread>

namespace sawt::online {

struct tunnel_status {
    bool is_connected = false;
    std::string address;  // the newest that the program has printed
    std::string message;  // the program's last line, once it has ended; "" while it is connected
    friend bool operator==(const tunnel_status&, const tunnel_status&) = default;
};

class tunnel {
public:
    using listener = std::function<void(const tunnel_status&)>;  // called on the tunnel's thread with each change

    tunnel(const tunnel_program& program, const std::string& port, bool has_url, listener changed);
    ~tunnel();

private:
    void keep_running();
    std::string run_once();
    void take_line(std::string_view line);
    void report(const tunnel_status& now);

    const std::vector<std::string> arguments_;
    const bool is_ssh_;
    const bool has_url_;
    const listener changed_;
    tunnel_status status_;
    std::string last_line_;
    std::atomic<bool> is_stopping_ = false;
    std::thread thread_;  // last: it uses all of the above
};

}  // namespace sawt::online
