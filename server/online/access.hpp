// Online access of one server: which workshops are online, at which address, and the tunnel that leads there. The port
// is opened and the tunnel runs only while a workshop is online. Thread-safe.
#pragma once

#include "server/online/address_watch.hpp"
#include "server/online/settings.hpp"
#include "server/online/tunnel.hpp"

#include <deque>
#include <map>
#include <memory>
#include <mutex>

namespace sawt::online {

struct access_status {
    settings chosen;
    address_status reach;
    std::deque<std::string> output;  // the program's last lines
    std::string test_code;           // of the test link for `reach.address`
    std::string port;                // for participants; "" until it is open
    bool is_reached = false;         // a phone has come through the tunnel since it last connected
};

class access {
public:
    struct hooks {
        // Opens the participants' port, and returns its number. Throws std::runtime_error with the cause.
        std::function<std::string()> open_port;
        std::function<void(const access_status&)> changed;  // on any thread, one call at a time
        std::function<bool(const std::set<std::string>& workshops)> has_live_meeting;  // on any thread
    };

    access(settings_files files, hooks to) : files_(std::move(files)), hooks_(std::move(to)) {}
    ~access() { stop(); }

    // Continues with the stored settings. A program or an address from the command line replaces the stored one.
    void start(const tunnel_program& program, const std::string& url);
    void stop();

    // Applies and stores the members that `changes` has, or returns what is wrong. Blocks.
    std::optional<std::string> change(const nlohmann::json& changes);

    access_status status() const;

    // The start page is showing the status, so it should be fresh.
    void note_viewed();

    // Valid for as long as this object.
    std::string_view address() const;

    // Null unless the workshop is online. Its value becomes false when that ends.
    std::shared_ptr<const std::atomic<bool>> admits(const std::string& code) const;

    // What has arrived through the port. note_test is false if the code is wrong.
    void note_participant();
    bool note_test(std::string_view code);
    std::optional<std::string> answer_check(std::string_view question) const;

private:
    void apply(const settings& chosen);
    void end_tunnel();
    void start_tunnel(const settings& chosen, const std::string& port);
    void take_line(const std::string& line);
    std::shared_ptr<address_watch> watch() const;
    void report();
    std::string earlier_address(const settings& chosen);
    void remember_address(const access_status& now);

    const settings_files files_;
    const hooks hooks_;

    std::mutex changing_;  // guards the next two; taken before the other mutexes
    bool is_stopped_ = false;
    std::unique_ptr<tunnel> tunnel_;

    std::mutex reporting_;  // also guards the next
    published_address published_ = read_published(files_);

    mutable std::mutex lock_;  // guards the rest
    access_status status_;
    std::shared_ptr<address_watch> watch_;  // null while there is nothing to check
    std::map<std::string, std::shared_ptr<std::atomic<bool>>> admitted_;
    std::set<std::string> addresses_;  // all that it has had, because requests refer to them
    std::string_view address_;
};

}  // namespace sawt::online
