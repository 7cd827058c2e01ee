// What the facilitator does for the phones: makes a workshop where an agenda is given, opens its first vote, and reads
// from the welcome how to vote in it.
#pragma once

#include "tests/load/options.hpp"

namespace sawt::load {

// Fills in asked.vote. Throws std::runtime_error with what to do.
void open_vote(options& asked);

// Returns once the ballots are listed.
void close_vote(const options& asked);

}  // namespace sawt::load
