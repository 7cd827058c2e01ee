// The response to GET …/register, which docs/plan-register.schema.json describes. Pure.
#pragma once

#include "server/disclosure/visible_workshop.hpp"

#include <optional>
#include <string>

namespace sawt::core {

// Nothing if there is no such plan. A day in `recorded_by` chooses the query's entry.
std::optional<std::string> register_view(
    const disclosure::visible_workshop& of, plan_query query, const std::string& recorded_by);

}  // namespace sawt::core
