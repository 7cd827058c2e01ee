#pragma once

#include <sawt/verdict.hpp>

namespace sawt {

// What the round's ballots would decide if the round had not been annulled.
verdict verdict_without_annulment(const item& vote, const vote_round& round, const round_result& counted);

}  // namespace sawt
