// Online access of one server: which workshops are online, at which address, and the tunnel that leads there. The port
// is opened and the tunnel runs only while a workshop is online. Thread-safe.
#pragma once

#include "server/online/settings.hpp"
#include "server/online/tunnel.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>

namespace sawt::online {

enum class access_state : std::uint8_t { off, connecting, connected, down };
std::string_view to_text(access_state state);

struct access_status {
    settings chosen;
    access_state state = access_state::off;
    std::string address;      // "" until it is known
    std::string message;      // why it is down
    std::string port;         // for participants; "" until it is open
    bool is_reached = false;  // a request has come through it since the tunnel last connected
};

class access {
public:
    struct hooks {
        // Opens the participants' port, and returns its number. Throws std::runtime_error with the cause.
        std::function<std::string()> open_port;
        std::function<void(const access_status&)> changed;  // on any thread, one call at a time
    };

    // `folder` is empty if nothing is stored.
    access(std::filesystem::path folder, hooks to) : folder_(std::move(folder)), hooks_(std::move(to)) {}
    ~access() { stop(); }

    // Continues with the stored settings. A program or an address from the command line replaces the stored one.
    void start(const tunnel_program& program, const std::string& url);
    void stop();

    // Applies and stores the members that `changes` has, or returns what is wrong. Blocks.
    std::optional<std::string> change(const nlohmann::json& changes);

    access_status status() const;

    // Valid for as long as this object.
    std::string_view address() const;

    // Null unless the workshop is online. Its value becomes false when that ends.
    std::shared_ptr<const std::atomic<bool>> admits(const std::string& code) const;
    void note_request() { is_reached_ = true; }

private:
    void apply(const settings& chosen);
    void update(const tunnel_status& now);

    const std::filesystem::path folder_;
    const hooks hooks_;
    std::atomic<bool> is_reached_ = false;

    std::mutex changing_;  // guards the next three; taken before the other mutexes
    bool is_stopped_ = false;
    bool has_program_option_ = false;
    std::unique_ptr<tunnel> tunnel_;

    std::mutex reporting_;

    mutable std::mutex lock_;  // guards the rest
    access_status status_;
    std::map<std::string, std::shared_ptr<std::atomic<bool>>> admitted_;
    std::set<std::string> addresses_;  // all that it has had, because requests refer to them
    std::string_view address_;
};

}  // namespace sawt::online
