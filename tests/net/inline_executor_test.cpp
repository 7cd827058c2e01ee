#include "server/net/inline_executor.hpp"

#include "tests/catch.hpp"

#include <functional>

TEST_CASE("start runs a posted handler only after the initiating function, and leaves a long chain to the event loop") {
    using sawt::net::inline_executor;
    boost::asio::io_context loop;
    const inline_executor executor(loop.get_executor());
    int started = 0;
    int finished = 0;
    std::function<void()> read = [&] {
        inline_executor::start([&] {
            boost::asio::post(executor, [&] {
                CHECK(++finished == started);
                if (finished < 40) read();
            });
            ++started;
        });
    };
    read();
    CHECK(finished == 16);
    loop.run();
    CHECK(finished == 40);
}
