// What is void, in words, as the pages say it (web/shared/annulled.js): it keeps its place and its numbers, and the
// reason stands beside it. Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sawt::exporting {

// The notices of annulments as one text, for the workbook's column; "" if there are none.
std::string void_text(const voice& in, const decision& of);

// An option's name where nothing can be struck through: "Export fair (void)".
std::string marked(const voice& in, const decision& of, std::string_view option, const std::string& label);

}  // namespace sawt::exporting
