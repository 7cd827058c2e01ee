// Who is working on what, as JSON for the message `room` and for the other nodes. Pure.
#pragma once

#include "server/disclosure/presence.hpp"

#include <nlohmann/json_fwd.hpp>

#include <vector>

namespace sawt::core {

nlohmann::json work_json(const std::vector<disclosure::work_report>& reports);

// Throws nlohmann::json::exception for anything that work_json did not write.
std::vector<disclosure::work_report> read_work(const nlohmann::json& list);

}  // namespace sawt::core
