// A round's notices (sawt/notice.hpp) in one language. Users' texts stand between isolates. Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"

#include <span>
#include <string>
#include <vector>

namespace sawt::exporting::content {

std::string notice_text(const voice& in, const notice& what);

std::vector<std::string> notice_texts(const voice& in, std::span<const notice> all, notice_prominence wanted);

// The text under the title of a motion or a budget, which may hold conditions. "" for other votes.
std::string conditions_text(const voice& in, const decision& of);

// All that stands wherever the result does: those conditions, and the prominent notices.
std::vector<std::string> beside_result(const voice& in, const decision& of);

}  // namespace sawt::exporting::content
