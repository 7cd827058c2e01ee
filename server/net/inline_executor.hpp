// Beast posts a read's completion even when the message is already in its buffer. A client's pipelined messages would
// then take one turn of the event loop each, reach the log in different batches and get one send() per receipt. A
// handler with this executor runs at once instead, if its operation completes within start().
#pragma once

#include "server/net/core.hpp"

#include <boost/asio/post.hpp>

#include <utility>

namespace sawt::net {

class inline_executor {
public:
    explicit inline_executor(core_executor fallback) : fallback_(std::move(fallback)) {}

    // Calls `initiate`, which starts one operation and must be ready for its handler to run before it returns.
    template <class Initiate> static void start(Initiate initiate) {
        const nesting scope;
        initiate();
    }

    template <class Function> void execute(Function function) const {
        if (std::exchange(may_run_inline, false)) return function();
        // The lambda hides the function's associated executor, which is this one.
        boost::asio::post(fallback_, [function = std::move(function)]() mutable { function(); });
    }

    // Asio posts only to executors that declare this; start() is the exception that its caller asks for.
    static constexpr auto query(boost::asio::execution::blocking_t) { return boost::asio::execution::blocking.never; }
    boost::asio::execution_context& query(boost::asio::execution::context_t) const { return fallback_.context(); }
    bool operator==(const inline_executor&) const noexcept = default;

private:
    static constexpr int depth_max = 16;  // bounds the stack, and how long one client keeps the thread
    static inline thread_local int depth = 0;
    static inline thread_local bool may_run_inline = false;

    struct nesting {
        nesting() { may_run_inline = ++depth <= depth_max; }
        ~nesting() {
            --depth;
            may_run_inline = false;
        }
    };

    core_executor fallback_;
};

}  // namespace sawt::net
