// Which version or report a document shows, for its first page. Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"

#include <string>
#include <vector>

namespace sawt::exporting {

// All of it is empty for the current plan before any approval.
struct plan_edition {
    std::string label{};               // "Version 2", for the footer
    std::vector<std::string> lines{};  // who approved it and when, and its place in the log
    std::string warning{};             // that it is a draft, or was withdrawn
};

// When and why it was withdrawn; "" if it was not.
std::string withdrawal_text(const voice& in, const plan_issue& of);

// The day on which the approval was entered; "" if that is its own date.
std::string later_recording_text(const voice& in, const approved_version& of);

plan_edition edition_of(const voice& in, const strategy_record& told);

// For the minutes of a review.
plan_edition review_edition(const voice& in, const reviewed_plan& of);

// "Version 2", and the same with who approved it and when.
std::string version_label(const voice& in, const approved_version& of);
std::string approval_line(const voice& in, const approved_version& of);

}  // namespace sawt::exporting
