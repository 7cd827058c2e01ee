// The log's own thread: it takes everything that waits and appends it in one transaction, so a batch is whatever
// arrived during the last flush (group commit, no timer). Any thread may submit; answers come on the log's thread and
// must only pass things on. Where nodes share the log, this thread also looks for their news.
#pragma once

#include "server/log/event_log.hpp"

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace sawt::log {

class log_writer {
public:
    // Called once with what `append` gave for exactly these proposals, in their order.
    using answer = std::function<void(boost::system::result<std::vector<placed>>)>;

    // Called on the log's thread after each transaction that was saved: how many entries it had, and how long it took.
    using observer = std::function<void(std::size_t entries, std::chrono::nanoseconds took)>;

    explicit log_writer(event_log& into, observer watching = nullptr);
    ~log_writer();  // stop()

    log_writer(const log_writer&) = delete;
    log_writer& operator=(const log_writer&) = delete;

    void submit(std::vector<proposal> batch, answer done);

    // As event_log::change_secrets, on the log's thread, before what waits there.
    void change_secrets(std::string workshop, std::function<std::string(const std::string&)> change,
        std::function<void(boost::system::result<void>)> done);

    // Any other work with the log, on its thread; blocks until it is done, and throws what it throws. False, and not
    // done, once it has stopped.
    bool run(const std::function<void()>& work);

    // Of a shared log: from now on it is looked at every 50 ms.
    void keep_looking();

    // `done` is told whether a look that began after this call was confirmed. All who wait share one.
    void look(std::function<void(bool)> done);

    // Since the last confirmed look began.
    std::chrono::milliseconds unconfirmed_for() const;

    // Finishes what was submitted, then ends the thread. Later submits are answered with errc::operation_canceled.
    void stop();

private:
    struct inside;
    std::unique_ptr<inside> inside_;
};

}  // namespace sawt::log
