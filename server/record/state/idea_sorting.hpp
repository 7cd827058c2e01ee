// The commands of the board: `sort`, `retitle` and `flipchart`. None of them counts the round. Pure.
#pragma once

#include <sawt/workshop.hpp>

namespace sawt {

constexpr bool is_board_command(deed what) {
    return what == deed::sort || what == deed::retitle || what == deed::flipchart;
}

// Whether the vote collects written responses.
bool collects_texts(const item& vote);

// Whether a counted ballot in `box` or a flip chart has this term now, hidden or not. The vote must collect texts.
bool has_idea(const vote_round& round, const ballot_box& box, const std::string& term);

std::optional<refusal> check_board_command(const act& command, const item_state& it);

// The command must have passed check_board_command.
void apply_board_command(const act& command, item_state& it);

}  // namespace sawt
