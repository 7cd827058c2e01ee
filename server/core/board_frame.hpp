// The message `board`. Pure.
#pragma once

#include "server/disclosure/idea_board.hpp"

namespace sawt::core {

// What differs from `before`, or the whole board if that is null.
std::string board_frame(const std::string& item_id, round_number round, entry_number last_entry,
    const disclosure::idea_board& now, const disclosure::idea_board* before);

}  // namespace sawt::core
