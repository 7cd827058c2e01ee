// Workshops take turns at a thread that they share: each has one piece of work with it, and its others wait here. So
// whoever asks for many downloads at once holds up nobody but their own. Any thread.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <string>

namespace sawt::hall {

class turns {
public:
    using work = std::function<void()>;
    using runner = std::function<void(const std::string& workshop, work)>;  // later, in the order in which it is asked

    static constexpr std::size_t waiting_max = 32;  // chosen: each file in each language, and some more

    explicit turns(runner run, std::size_t most = waiting_max) : run_(std::move(run)), most_(most) {}

    // False: this workshop has too much waiting, and it will not be done.
    bool take(const std::string& workshop, work what);

private:
    void begin(const std::string& workshop, work what);
    void go_on(const std::string& workshop);

    runner run_;
    std::size_t most_;  // that wait, of one workshop
    std::mutex lock_;
    std::map<std::string, std::deque<work>> waiting_;  // of those that have one under way; guarded by lock_
};

}  // namespace sawt::hall
