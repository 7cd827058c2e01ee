// What stands before the addresses of a node. It answers while the node starts or stops; and where nodes share the log,
// it lets a question about a workshop through after a look (lookout.hpp). Any core.
#pragma once

#include "server/api/api.hpp"

#include <atomic>

namespace sawt::hall {

class porch : public net::site {
public:
    explicit porch(std::vector<boost::asio::io_context*> cores) : cores_(std::move(cores)) {}

    // Once. The port is known only when it is bound, and what phones are told holds the port: so this comes later.
    void open(hall& rooms, std::unique_ptr<api> inside);
    void close() { is_stopping_ = true; }

    void serve(net::request asked, std::function<void(net::response)> answer) override;
    bool takes_sockets(std::string_view path) const override { return is_open_ && inside_->takes_sockets(path); }
    std::unique_ptr<net::conversation> connected(
        const net::request& asked, net::websocket& socket, std::size_t core) override;
    void on_full(const crowd& found) override;

private:
    std::vector<boost::asio::io_context*> cores_;
    hall* rooms_ = nullptr;
    std::unique_ptr<api> inside_;
    std::atomic<bool> is_open_ = false, is_stopping_ = false;
    std::atomic<std::size_t> turn_ = 0;
};

}  // namespace sawt::hall
