// Online access for `sawt serve`: a second HTTP server, with limits of its own, for participants who come through a
// tunnel.
#pragma once

#include "server/cli/commands.hpp"
#include "server/hall/hall.hpp"
#include "server/net/http_server.hpp"
#include "server/online/access.hpp"

namespace sawt::cli {

// What is wrong with the options for online access.
std::optional<std::string> online_option_problem(const serve_options& with);

// Like the main HTTP server, it must outlive the rooms.
class online_port {
public:
    // Remote participants get a tenth as many connections as the main server, and at most 2,000.
    // Only the desktop app has a `program_file`.
    online_port(const serve_options& with, std::vector<boost::asio::io_context*> cores, net::site& site,
        const net::http_limits& main_limits, std::filesystem::path program_file);

    online::access& access() { return access_; }

    // `rooms` must stay until stop().
    void start(hall::hall& rooms);
    void stop();

private:
    std::string open();

    const serve_options& with_;
    std::vector<boost::asio::io_context*> cores_;
    net::site& site_;
    net::http_limits limits_;
    hall::hall* rooms_ = nullptr;
    std::unique_ptr<net::http_server> server_;
    online::access access_;
};

}  // namespace sawt::cli
