// Keeps the computer from going to sleep while idle. It lasts until the object is destroyed or the process ends, even
// if the process is killed. Closing a laptop's lid may still suspend it.
#pragma once

#include <memory>
#include <string>

namespace sawt::platform {

class sleep_inhibitor {
public:
    // The system shows `reason` to the user. Blocks for at most two seconds. Call it before opening sockets, because a
    // helper process may inherit them.
    explicit sleep_inhibitor(const std::string& reason);
    ~sleep_inhibitor();
    sleep_inhibitor(const sleep_inhibitor&) = delete;
    sleep_inhibitor& operator=(const sleep_inhibitor&) = delete;

    // Why sleep is not inhibited; empty if it is.
    const std::string& problem() const { return problem_; }

private:
    struct lock;
    std::unique_ptr<lock> lock_;
    std::string problem_;
};

}  // namespace sawt::platform
