// Who took part, from a poll with the role `profile`. Pure.
#pragma once

#include "server/export/content/strategy.hpp"

namespace sawt::exporting {

// Answers that fewer than `limit` people gave are combined, with more answers if they would still be too few.
strategy_part profile_part(const voice& in, const decision& of, std::uint64_t limit);

}  // namespace sawt::exporting
