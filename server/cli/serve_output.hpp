// What `sawt serve` prints about its workshops when it starts.
#pragma once

#include "server/cli/commands.hpp"
#include "server/hall/room_host.hpp"
#include "server/hall/sample.hpp"

#include <nlohmann/json_fwd.hpp>

namespace sawt::cli {

struct served_links {
    std::string base;       // for other devices
    std::string local_url;  // for this one; may be empty
    std::string advice;     // on the network; may be empty
    std::string admin_key;
    std::vector<std::shared_ptr<hall::room_host>> rooms;
    hall::sample_workshops sample;  // the start page leads to these, so their links are not printed
};

// For programs.
void print_ready_line(const nlohmann::json& ready);

// For output that may be kept as a log: the command that prints the links, with URLs that start with `base`.
void print_how_to_get_links(const log_options& with, const std::string& base);

// The QR code and links of each workshop that is not dormant, the `ready` line with the keys, and one link to open.
void print_links(const served_links& links, nlohmann::json ready);

}  // namespace sawt::cli
