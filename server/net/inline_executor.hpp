// Beast posts a read's completion even when the message is already in its buffer. A client's pipelined messages would
// then take one turn of the event loop each, reach the log in different batches and get one send() per receipt. With
// this executor, start() itself runs the handler of an operation that completes at once, after the initiating function
// has returned. execute() never runs a handler, as Asio's post requires.
#pragma once

#include "server/net/core.hpp"

#include <boost/asio/post.hpp>

#include <memory>
#include <utility>

namespace sawt::net {

class inline_executor {
public:
    explicit inline_executor(core_executor fallback) : fallback_(std::move(fallback)) {}

    // Calls `initiate`, which starts one operation. The operation's handler may run before start() returns.
    template <class Initiate> static void start(Initiate initiate) {
        std::unique_ptr<stored_handler> completed;
        const nesting scope(completed);
        initiate();
        free_slot = nullptr;
        if (completed) completed->run();
    }

    template <class Function> void execute(Function function) const {
        if (auto* slot = std::exchange(free_slot, nullptr)) {
            *slot = std::make_unique<stored_function<Function>>(std::move(function));
            return;
        }
        // The lambda hides the function's associated executor, which is this one.
        boost::asio::post(fallback_, [function = std::move(function)]() mutable { function(); });
    }

    static constexpr auto query(boost::asio::execution::blocking_t) { return boost::asio::execution::blocking.never; }
    boost::asio::execution_context& query(boost::asio::execution::context_t) const { return fallback_.context(); }
    bool operator==(const inline_executor&) const noexcept = default;

private:
    // Handlers can be moved but not copied, so std::function cannot hold them.
    struct stored_handler {
        virtual ~stored_handler() = default;
        virtual void run() = 0;
    };
    template <class Function> struct stored_function final : stored_handler {
        explicit stored_function(Function moved) : function(std::move(moved)) {}
        void run() override { function(); }
        Function function;
    };

    static constexpr int depth_max = 16;  // bounds the stack, and how long one client keeps the thread
    static inline thread_local int depth = 0;
    static inline thread_local std::unique_ptr<stored_handler>* free_slot = nullptr;

    struct nesting {
        explicit nesting(std::unique_ptr<stored_handler>& slot) { free_slot = ++depth <= depth_max ? &slot : nullptr; }
        ~nesting() {
            --depth;
            free_slot = nullptr;
        }
    };

    core_executor fallback_;
};

}  // namespace sawt::net
