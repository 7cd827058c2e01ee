// What a ballot may hold, beside what its rule says of it. A rule passes over members that it does not know, and so it
// must for old logs; but whatever is accepted is signed, and in everybody's copy of the log for ever. So whoever takes
// ballots in asks here before, and the fold never does.
#pragma once

#include <sawt/agenda.hpp>

namespace sawt {

// How many bytes the largest sensible ballot of a vote has in canonical form: each option named once, each text as long
// as a phone lets people write it. No ballot in which misfit_in finds nothing is longer, so that all can be padded to
// this. A few are shorter by some bytes than they could be; none has more than a message may have, 64 KiB.
std::size_t most_ballot_bytes(const item& vote);

// Something in a ballot that its rule does not read, or more than it has use for.
struct misfit {
    std::string_view reason;  // as that of an invalid ballot: unknown-member, too-long
    std::string path;         // "ballot.note"
};

// `ballot` is one that the vote's rule has read, in canonical form. It takes a glance at each character.
std::optional<misfit> misfit_in(const item& vote, std::string_view ballot);

// The ballot without the members that its rule does not read. Nothing if it has none, or if dropping them could lose
// what the voter meant: when no member would be left, as with a misspelt `choice`, and on a working group's sheet.
std::optional<std::string> without_unknown_members(const item& vote, std::string_view ballot);

}  // namespace sawt
