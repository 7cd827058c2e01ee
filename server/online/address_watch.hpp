// Keeps checking, on a thread of its own, that the public address leads back to this server. Each check asks a random
// question whose random answer only this server has. It sends nothing else. Thread-safe.
#pragma once

#include "server/online/reachability.hpp"

#include <atomic>
#include <functional>
#include <mutex>
#include <thread>

namespace sawt::online {

class address_watch {
public:
    // `changed` is called on any thread, with no lock held, whenever the status may have changed. `is_in_use` is
    // asked ten times a second.
    address_watch(const std::string& fixed_url, const std::string& earlier_url, std::function<void()> changed,
        std::function<bool()> is_in_use);
    ~address_watch() { stop(); }
    void stop();

    void tell(const std::function<void(reachability&, reachability::time now)>& event);
    address_status status() const;

    // Nothing unless this is the question of the check under way.
    std::optional<std::string> answer_to(std::string_view question) const;

private:
    void keep_checking();

    const std::function<void()> changed_;
    const std::function<bool()> is_in_use_;
    mutable std::mutex lock_;  // guards the next four
    reachability state_;
    address_status told_;
    std::string question_, answer_;
    std::atomic<bool> is_stopping_ = false;
    std::thread thread_;  // last: it uses all of the above
};

// 128 random bits in hexadecimal.
std::string random_code();

}  // namespace sawt::online
