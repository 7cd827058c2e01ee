// What the console's Plan mode and the projects page work on. Pure.
#pragma once

#include "server/disclosure/visible_workshop.hpp"

#include <string>

namespace sawt::core {

// JSON text: the objectives and planned projects, the organisers' fields, and the figures that follow from both.
std::string plan_outline(const disclosure::visible_workshop& of);

// The leading reasons against an option, which Plan offers as risks.
std::vector<std::string> concerns_about(const std::vector<option_reasons>& all, const std::string& option);

}  // namespace sawt::core
