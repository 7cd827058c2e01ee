// The check of the `role` command, which corrects a vote's role at any time. Pure.
#pragma once

#include <sawt/workshop.hpp>

#include <optional>

namespace sawt {

std::optional<refusal> check_role_command(const act& command, const item& vote);

}  // namespace sawt
