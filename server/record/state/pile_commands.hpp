// The commands `pile` and `paper`. Apply only what the checks accept. Pure.
#pragma once

#include <sawt/workshop.hpp>

#include <optional>

namespace sawt {

// Papers arrive readable, and those of a secret vote are encrypted before they are logged.
enum class pile_source : std::uint8_t { request, log };

std::optional<refusal> check_pile(const workshop& state, const act& command, pile_source source);
void apply_pile(const act& command, entry_number entry, item_state& it);

std::optional<refusal> check_paper_mode(const workshop& state, const act& command, const item_state& it);
void apply_paper_mode(const act& command, item_state& it);

// A timer does not close such a round, because papers would be lost.
bool waits_for_papers(const workshop& state, const item_state& it);

// The same, or an earlier round had more papers than this one has so far.
bool expects_papers(const workshop& state, const item_state& it);

// Makes the timer only warn in such a round, and in one without cards that has fewer papers than an earlier round.
// Returns whether that changed the timer.
bool hold_timer_for_papers(const workshop& state, item_state& it);

// Whether this card's holder may have handed in a paper in the vote's current round, and so cannot use a device.
bool votes_on_paper(const item_state& vote, const voting_card& card);

}  // namespace sawt
