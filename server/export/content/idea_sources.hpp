// Which written responses became options, and which did not. Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sawt::exporting {

// Whether the option has this text as one of its wordings.
bool repeats(const option& of, std::string_view text);

// Texts that no option grew from, as they were written, those that most people wrote first.
std::vector<std::string> left_ideas(const voice& in, const minutes& told, const decision& of);

}  // namespace sawt::exporting
