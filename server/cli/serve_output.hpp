// What `sawt serve` prints about its workshops when it starts.
#pragma once

#include "server/hall/room_host.hpp"

#include <nlohmann/json_fwd.hpp>

namespace sawt::cli {

// The keys in the `ready` line.
nlohmann::json keys_of(const std::string& admin_key, const std::vector<std::shared_ptr<hall::room_host>>& rooms);

// The QR code and links of each workshop that is not dormant. `local_url` may be empty.
void print_sheet(const std::string& base, const std::string& local_url, const std::string& admin_key,
    const std::vector<std::shared_ptr<hall::room_host>>& rooms);

}  // namespace sawt::cli
