// What the state machine's files share about sealed rounds. Pure.
#pragma once

#include <sawt/workshop.hpp>

namespace sawt {

// Whether the vote is anonymous. Group work is not, because its sheets belong to their tables.
inline bool has_anonymous_ballots(const item& vote) {
    return vote.ballots == secrecy::pseudonymous && !is_by_tables(vote);
}

// Whether the vote's new rounds are sealed.
inline bool takes_sealed_ballots(const item& vote) { return vote.ballots != secrecy::named && !is_by_tables(vote); }

// Two counts of an anonymous round would differ by the excluded ballots.
refusal refuse_anonymous_exclusion();

refusal refuse_reopening_without_key();

// For the latest round, if it is closed.
std::optional<refusal> check_reopening(const item_state& it);

// Starts the list of an anonymous round that has just closed, and decides which group each ballot gets in it.
void decide_groups(const agenda& plan, item_state& it);

// Takes a closed round's list out of its count. The next close lists every ballot again.
void discard_list(const item& vote, vote_round& round);

// Destroys what only reopening needs, as soon as the round is listed.
void make_final(vote_round& round);

// A box with the round's raised hands and its number of superseded ballots, and nothing else.
std::unique_ptr<ballot_box> box_without_ballots(const item& vote, const vote_round& round);

// What a counted ballot says together with the one under `key` in the previous round; nothing unless both count.
std::optional<marks> shift_of(
    const item_state& it, const vote_round& round, const std::string& key, const reading& now, std::string_view group);

// What the ballots alone adopt, without later annulments and tie-breaks.
std::vector<std::string> winners_by_count(const item& vote, const vote_round& round);

// Call this when a closed round has all its ballots.
void compare_with_earlier_winners(const item& vote, vote_round& round);

}  // namespace sawt
