// Who took part, from a poll with the role `profile`. Pure.
#pragma once

#include "server/export/content/strategy.hpp"

namespace sawt::exporting {

// Each answer with its total. The poll is secret, so a small total is linked to no other answer.
strategy_part profile_part(const voice& in, const decision& of, std::uint64_t attendance);

}  // namespace sawt::exporting
