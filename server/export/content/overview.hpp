// The report's overview: what each vote came to, grouped by outcome. Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"

#include <string>
#include <vector>

namespace sawt::exporting::content {

struct overview_row {
    const decision* vote;
    std::string outcome;
    std::vector<std::string> notes{};
};

struct overview_group {
    word name;
    std::vector<overview_row> rows{};
};

// Without empty groups. A vote that adopted some options and left places open is in two. The rows point into `told`.
std::vector<overview_group> overview_of(const voice& in, const minutes& told);

}  // namespace sawt::exporting::content
