// What the console's Plan mode and the projects page work on. Pure.
#pragma once

#include "server/disclosure/visible_workshop.hpp"

#include <string>

namespace sawt::core {

// JSON text: the objectives and planned projects, the organisers' fields, and the figures that follow from both.
std::string plan_outline(const disclosure::visible_workshop& of);

}  // namespace sawt::core
