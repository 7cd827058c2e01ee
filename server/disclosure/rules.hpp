// The rules of the disclosure policy that several views share, and those for exports and commands. Code that writes
// messages or pages uses visible_workshop instead. docs/ballot-privacy.md states the promises. Pure functions.
#pragma once

#include "server/disclosure/audience.hpp"

#include <sawt/plan.hpp>
#include <sawt/workshop.hpp>

#include <optional>

namespace sawt::disclosure {

bool sees_item(audience who, const item_state& it);
bool sees_results(audience who, const item_state& it, const vote_round& round);

// Whether the facilitator has frozen this round on the projector and phones.
bool is_frozen(const workshop& state, const item_state& it, const vote_round& round);

// Whether a client may learn what its voter has done: ballots, their log entries, questions and upvotes. A card on
// the shared tablet does not identify its holder, because the facilitator has the tablet key and every card's digits.
bool sees_own_history(const workshop& state, audience who);

// The length to which this vote's ballots are padded on the network, so that it says nothing about their content.
// 0 for named votes and group work.
std::size_t padded_ballot_bytes(const item& vote);

// Whether the plan comes with what the organisers added to it.
bool sees_plan_content(const workshop& state, audience who);

// A changed cost or deadline is public. The reason for it is not, until the organisers publish what they added.
void remove_unpublished_reasons(strategy_plan& plan);

// The plan in a download for this reader. It uses all results, revealed or not.
strategy_plan exported_plan(const workshop& state, audience reader, const plan_query& query);

// Whether the vote log gives each listed ballot's receipt code. It does not where the answer describes the voter.
bool lists_receipt_codes(const item& vote, const vote_round& round);

// The organiser's exports are made from the log up to this entry, which is the last one unless an open secret vote of
// the oldest logs has readable ballots.
entry_number last_exported_entry(const workshop& state);

// Refuses a command whose log entry would help to link anonymous ballots to people. Replay does not ask this, so
// existing logs keep their results. `released` is as in core::decide.
std::optional<refusal> check_command(const workshop& state, const act& command, const ballot_box* released);

// Whether the facilitator may learn how many of a round's ballots came from people who joined after a given time.
bool sees_arrivals(const workshop& state, const item_state& it, const vote_round& round);

}  // namespace sawt::disclosure
