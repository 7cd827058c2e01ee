// What the console must do before it closes an open round, so that nobody is shut out and no number is guessed. Pure.
#pragma once

#include <sawt/workshop.hpp>

namespace sawt::disclosure {

struct closing_advice {
    other_channels in_use;            // those whose users may not have voted yet
    std::uint64_t blocked_cards = 0;  // reissued cards that cannot vote in this round
    bool is_complete = false;         // everyone who is known to take part has voted
    bool awaits_papers = false;       // even a poll must ask
    bool needs_number = false;        // the chair must confirm how many are present
    bool holds_timer = false;         // a countdown may only warn

    // In a secret vote with papers: the other ballots, if they are so few that the teller can work them out.
    std::uint64_t exposed_phones = 0;
};

closing_advice advice_on_closing(const workshop& state, const item_state& vote);

// Those who joined, or were checked in, since the head count was entered.
std::uint64_t arrivals_since_head_count(const workshop& state);

}  // namespace sawt::disclosure
